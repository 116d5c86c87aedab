package org.ordeal.detection;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/**
 * Runs a test of the reference broker against a mutant, in a JVM whose class path begins with it.
 * Arguments: the test as {@code class#method}, and the most attempts. Exit code: 0 where an
 * assertion failed, or a condition never came true, after wrong code had run.
 */
public final class ProofMain {
  private ProofMain() {}

  /** Runs the test until it fails: a busy machine may take the wrong code's turn away. */
  public static void main(String[] arguments) throws Exception {
    String[] parts = arguments[0].split("#", 2);
    Class<?> type = Class.forName(parts[0]);
    Method method =
        Arrays.stream(type.getDeclaredMethods())
            .filter(each -> each.getName().equals(parts[1]))
            .findFirst()
            .orElseThrow();
    List<Throwable> failures = List.of();
    for (int left = Integer.parseInt(arguments[1]); left > 0 && failures.isEmpty(); left--) {
      failures = failures(type, method);
    }
    Object times = Class.forName("org.ordeal.mutants.Reached").getMethod("times").invoke(null);
    for (Throwable failure : failures) {
      failure.printStackTrace();
    }
    System.err.println(
        "%d failures; the wrong code ran %s times.".formatted(failures.size(), times));
    boolean proven =
        !failures.isEmpty()
            && failures.stream().allMatch(ProofMain::isFinding)
            && !times.equals(0L);
    Runtime.getRuntime().halt(proven ? 0 : 1);
  }

  /** Returns whether the broker was found wrong, by an assertion or by what never came true. */
  private static boolean isFinding(Throwable failure) {
    return failure instanceof AssertionError || failure instanceof ConditionTimeoutException;
  }

  private static List<Throwable> failures(Class<?> type, Method method) {
    return EngineTestKit.engine(new JupiterTestEngine())
        .selectors(selectMethod(type, method))
        .execute()
        .testEvents()
        .finished()
        .stream()
        .map(event -> event.getRequiredPayload(TestExecutionResult.class))
        .flatMap(result -> result.getThrowable().stream())
        .toList();
  }
}
