package org.ordeal.workloads;

import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.control.Request;

/**
 * Traffic on registers, one for each queue at a time. Every few seconds all clients go over to
 * fresh ones: operations whose outcome nobody knows make a register's history ever harder to
 * decide, and these stay behind.
 */
abstract class RegisterTraffic extends QueueTraffic {

  /** Time for which a register is used. */
  private static final long LIFE_NANOS = TimeUnit.SECONDS.toNanos(10);

  final ClientEnvironment environment;

  RegisterTraffic(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
    super(load, random);
    this.environment = environment;
  }

  /** Name of the register of the hour: all client nodes count time from the start of the run. */
  String register() {
    return register(number());
  }

  /** Number of the register of the hour, from 0. */
  long number() {
    return environment.recorder().now() / LIFE_NANOS;
  }

  /** Name of the n-th register. */
  static String register(long number) {
    return "register-" + number;
  }
}
