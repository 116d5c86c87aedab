package org.ordeal.findings;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.findings.Signatures.RunFailure;

/** The words that known defects leave in the log files of a node. Thread-safe. */
public final class Traces {

  /**
   * A line that Apache's broker marks as a bug, without the numbers in which its repeats differ. A
   * consumer that a restarted broker does not know yet is marked so too, and is harmless.
   */
  static final Pattern BUG =
      Pattern.compile("\\[BUG](?! ConsumerGroup)(?<words>[a-zA-Z ,.!=']{0,150}[a-zA-Z])");

  private Traces() {}

  /** Returns the patterns whose matches a run keeps for its labels. */
  public static List<Pattern> patterns() {
    Stream<Pattern> ofSignatures =
        KnownDefects.all().stream()
            .flatMap(defect -> defect.signatures().runs().stream())
            .map(RunFailure::trace)
            .filter(Objects::nonNull);
    return Stream.concat(ofSignatures, Stream.of(BUG)).toList();
  }
}
