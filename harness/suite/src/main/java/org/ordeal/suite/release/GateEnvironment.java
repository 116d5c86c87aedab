package org.ordeal.suite.release;

import com.google.common.base.Suppliers;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.ordeal.model.run.RunSpec;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.policy.PlanContext.LikeReader;
import org.ordeal.suite.trial.JudgedRun;

/**
 * The services that a gate needs beside its stores. Tests replace them.
 *
 * @param digests gives the digest of a system's present files
 * @param simulates tells whether the simulation can make a run
 * @param harness gives the digest of Ordeal itself; another build's reading of a try is not used
 */
public record GateEnvironment(
    UnaryOperator<String> digests,
    LikeReader like,
    Predicate<RunSpec> simulates,
    Function<Path, JudgedRun> judge,
    Supplier<String> harness,
    LocalDate today) {

  /** Returns the services of this machine, as of today in UTC. */
  public static GateEnvironment of(UnaryOperator<String> digests, LikeReader like) {
    return new GateEnvironment(
        digests,
        like,
        Testbed::canSimulate,
        JudgedRun::of,
        Suppliers.memoize(Testbed::harnessDigest),
        LocalDate.now(ZoneOffset.UTC));
  }
}
