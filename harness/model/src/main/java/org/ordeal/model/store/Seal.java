package org.ordeal.model.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.UsageException;
import tools.jackson.databind.JsonNode;

/**
 * {@code seal.json}: the last file that a try writes, be it a run, an exploration of crash images
 * or a comparison of answers. A directory whose seal is not {@link SealState.Intact} is never a
 * pass. Immutable.
 *
 * <p>The seal detects accidents, such as a full disk, a broken copy or an edit. It has no key, so
 * anybody can seal a directory again; a ledger that keeps the {@link #digest} detects that too.
 *
 * @param verdict the verdict when the try ended
 * @param stages all that were planned, in their order
 * @param covered the files and folders that hold evidence, relative to the directory. One that does
 *     not exist must stay absent
 * @param files the checksum of each file in {@code covered}, by its relative path
 */
public record Seal(
    Verdict verdict, List<PlannedStage> stages, List<String> covered, Map<String, Checksum> files) {

  public static final String NAME = "seal.json";

  /** A planned step of a try, such as {@code final-read}. */
  public record PlannedStage(String name, boolean completed) {}

  /** The file, whose digest protects the seal itself. */
  record SealFile(int format, String digest, Seal seal) {}

  public Seal {
    stages = List.copyOf(stages);
    covered = List.copyOf(covered);
    files = Map.copyOf(files);
    if (verdict == Verdict.PASS && !stages.stream().allMatch(PlannedStage::completed)) {
      throw new IllegalArgumentException("a pass must have completed its stages: " + stages);
    }
  }

  /**
   * Seals a directory. Leave out of {@code covered} what may be written again or pruned, such as
   * reports and the folder {@code nodes}.
   *
   * @param covered names of files and folders in the directory
   * @throws IllegalArgumentException if a pass has a stage that was not completed
   */
  public static Seal write(
      Path directory, Verdict verdict, List<PlannedStage> stages, List<String> covered)
      throws IOException {
    Seal seal = new Seal(verdict, stages, covered, Checksum.ofAll(directory, covered));
    Documents.write(directory.resolve(NAME), new SealFile(RunFormat.CURRENT, seal.digest(), seal));
    return seal;
  }

  /**
   * Compares a directory with its seal, and reads all evidence for that. Follows links. Never
   * throws: whatever cannot be read makes the seal broken.
   */
  public static SealState verify(Path directory) {
    Path file = directory.resolve(NAME);
    if (Files.notExists(file)) {
      return new SealState.Missing();
    }
    try {
      RunFormat.requireKnown(file, Documents.read(file, JsonNode.class).path("format").asInt(0));
      SealFile stored = Documents.read(file, SealFile.class);
      Seal seal = stored.seal();
      if (!stored.digest().equals(seal.digest())) {
        return new SealState.Broken(NAME + " was changed.");
      }
      return seal.difference(Checksum.ofAll(directory, seal.covered))
          .<SealState>map(
              what ->
                  new SealState.Broken(
                      "%s The sealed verdict was %s.".formatted(what, seal.verdict.label())))
          .orElse(new SealState.Intact(seal));
    } catch (UsageException corrupt) {
      return new SealState.Broken(String.valueOf(corrupt.getMessage()));
    } catch (IOException | UncheckedIOException unreadable) {
      return new SealState.Broken("The evidence cannot be read: %s.".formatted(unreadable));
    }
  }

  /** Returns the SHA-256 of this seal in hexadecimal, which identifies verdict and evidence. */
  public String digest() {
    return Documents.digest(this);
  }

  /** Describes the first file that is not as it was sealed. */
  private Optional<String> difference(Map<String, Checksum> found) {
    for (var sealed : new TreeMap<>(files).entrySet()) {
      String name = sealed.getKey();
      Checksum now = found.get(name);
      if (now == null) {
        return Optional.of("%s is missing.".formatted(name));
      }
      if (now.bytes() != sealed.getValue().bytes()) {
        return Optional.of(
            "%s has %d bytes, and was sealed with %d."
                .formatted(name, now.bytes(), sealed.getValue().bytes()));
      }
      if (!now.equals(sealed.getValue())) {
        return Optional.of("%s was changed after it was sealed.".formatted(name));
      }
    }
    return found.keySet().stream()
        .filter(name -> !files.containsKey(name))
        .findFirst()
        .map("%s was added after the seal."::formatted);
  }
}
