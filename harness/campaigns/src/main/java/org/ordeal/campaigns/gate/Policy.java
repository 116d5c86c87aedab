package org.ordeal.campaigns.gate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.history.Note;
import org.ordeal.model.failure.UsageException;

/**
 * The conditions of a release. Immutable.
 *
 * @param demands in the order of the output
 * @param notes kinds of notes that do not close the gate
 * @param known failures that do not close the gate
 */
record Policy(String name, List<Demand> demands, List<Note.Kind> notes, List<KnownFinding> known) {

  /**
   * Reads a policy file.
   *
   * @throws UsageException if it is missing or is not a valid policy
   */
  static Policy read(Path path) {
    try {
      return parse(path.toString(), Files.readString(path));
    } catch (NoSuchFileException e) {
      throw new UsageException(
          "There is no policy file %s. 'ordeal gate --init' writes one.".formatted(path), e);
    } catch (IOException e) {
      throw new UsageException("Cannot read the policy %s: %s.".formatted(path, e), e);
    }
  }

  static Policy parse(String file, String text) {
    PolicyEntry policy =
        PolicyEntry.parse(
            file,
            text,
            List.of(
                "name", "promises", "controls", "explorations", "conformance", "notes", "known"));
    List<Demand> demands = new ArrayList<>();
    demands(policy, "promises", PromiseDemand.KEYS).map(PromiseDemand::of).forEach(demands::add);
    if (demands.isEmpty()) {
      throw policy.error(
          "The policy asks for no guarantee under 'promises', so it would let everything pass.");
    }
    demands(policy, "controls", ControlDemand.KEYS).map(ControlDemand::of).forEach(demands::add);
    policy
        .entries("explorations", "demand", ExplorationDemand.KEYS)
        .map(ExplorationDemand::of)
        .forEach(demands::add);
    policy
        .entries("conformance", "demand", ConformanceDemand.KEYS)
        .map(ConformanceDemand::of)
        .forEach(demands::add);
    return new Policy(
        policy.value("name", name -> name).orElse(file),
        List.copyOf(demands),
        policy.list("notes", kind -> UsageException.parse("note", Note.Kind.class, kind)),
        policy.entries("known", "known finding", KnownFinding.KEYS).map(KnownFinding::of).toList());
  }

  private static Stream<PolicyEntry> demands(PolicyEntry policy, String key, List<String> keys) {
    return policy.entries(
        key, "demand", Stream.concat(Scope.KEYS.stream(), keys.stream()).toList());
  }
}
