package org.ordeal.cluster.runtime;

import org.ordeal.faults.disk.libc.Libc;

/** Sends signals by {@code kill(2)}: no process is needed to stop another. */
public enum Signals {
  /** SIGQUIT: a JVM writes the stacks of its threads to its console and goes on. */
  QUIT(3),
  /** SIGKILL: ends it whatever it does. */
  KILL(9),
  /** SIGTERM: asks it to end. */
  TERMINATE(15),
  /** SIGCONT: lets it go on. */
  CONTINUE(18),
  /** SIGSTOP: freezes it. */
  STOP(19);

  private final int number;

  Signals(int number) {
    this.number = number;
  }

  /** Sends the signal; returns whether the process exists and may be signalled. */
  public boolean send(long pid) {
    if (pid <= 1) {
      throw new IllegalArgumentException("No node has the process id " + pid + ".");
    }
    return Libc.kill(Math.toIntExact(pid), number) == 0;
  }
}
