package org.ordeal.suite.ledger;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * {@code ledger.jsonl}: the append-only list of the tries of a store. It knows of a try whose
 * directory is gone, and it spares a later gate the judging of the baseline's runs. Several threads
 * and processes may append.
 *
 * <pre>
 *   {"format":1,"sha256":"...","entry":{...}}     one {@link TryEntry} in each line
 * </pre>
 *
 * @param directory the store
 */
public record TryLedger(Path directory) {

  public static final String FILE = "ledger.jsonl";

  /** The folder below which the tries of a ledger are. */
  public static final String TRIES = "tries";

  static final int FORMAT = 1;

  /** A process can hold only one lock on a file, so its threads take turns. */
  private static final Object APPENDING = new Object();

  private static final ObjectMapper JSON = StableJson.mapper().build();

  private record LedgerLine(int format, String sha256, JsonNode entry) {}

  /**
   * The content of a ledger.
   *
   * @param entries the last entry of each try
   * @param corruptLines their numbers, from 1
   */
  public record LedgerContent(List<TryEntry> entries, List<Integer> corruptLines) {}

  /**
   * Returns the ledger of a store by its real path, and makes the directory if it is missing.
   *
   * @throws EnvironmentException if that fails
   */
  public static TryLedger open(Path store) {
    try {
      return new TryLedger(Files.createDirectories(store).toRealPath());
    } catch (IOException unwritable) {
      throw new TryLedger(store).cannotWrite(unwritable);
    }
  }

  public Path file() {
    return directory.resolve(FILE);
  }

  /**
   * Makes the folder of a new try, and lists the try durably.
   *
   * @param id its directory is replaced by the folder
   */
  public TryEntry begin(String system, String build, TryId id) {
    try {
      Path tries = Files.createDirectories(directory.resolve(TRIES));
      String name = "%.8s-%.8s-%d".formatted(build, id.kind(), id.number());
      Path folder = tries.resolve(name);
      for (int other = 2; !folder.toFile().mkdir(); other++) {
        if (Files.notExists(folder, LinkOption.NOFOLLOW_LINKS)) {
          throw new IOException("cannot create " + folder);
        }
        folder = tries.resolve(name + "-" + other);
      }
      String relative = directory.relativize(folder).toString();
      TryEntry entry = new TryEntry(relative, system, build, id.in(Path.of(relative)), null, null);
      append(entry);
      return entry;
    } catch (IOException unwritable) {
      throw cannotWrite(unwritable);
    }
  }

  /**
   * Appends a line and syncs it.
   *
   * @throws EnvironmentException if the ledger cannot be written
   */
  public void append(TryEntry entry) {
    JsonNode tree = Documents.tree(entry);
    String line = JSON.writeValueAsString(new LedgerLine(FORMAT, checksum(tree), tree)) + "\n";
    synchronized (APPENDING) {
      // A thread that Ctrl-C has interrupted can take no lock.
      boolean interrupted = Thread.interrupted();
      try (RandomAccessFile ledger = new RandomAccessFile(file().toFile(), "rwd");
          FileLock _ = ledger.getChannel().lock()) {
        ledger.setLength(endOfLastLine(ledger));
        ledger.seek(ledger.length());
        ledger.write(line.getBytes(StandardCharsets.UTF_8));
      } catch (IOException unwritable) {
        throw cannotWrite(unwritable);
      } finally {
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }

  /**
   * A process that was killed may have left half a line. Its try had not begun, or is still listed.
   */
  private static long endOfLastLine(RandomAccessFile ledger) throws IOException {
    for (long end = ledger.length(); end > 0; end--) {
      ledger.seek(end - 1);
      if (ledger.read() == '\n') {
        return end;
      }
    }
    return 0;
  }

  private EnvironmentException cannotWrite(IOException cause) {
    return new EnvironmentException(
        "%s cannot be written: %s. Give another --store.".formatted(file(), cause), cause);
  }

  private static String checksum(JsonNode entry) {
    return Documents.digest(JSON.writeValueAsString(entry));
  }

  /**
   * Reads the ledger. A last line without its end is left out.
   *
   * @throws UsageException if it cannot be read, or is of a later release
   */
  public LedgerContent read() {
    String text;
    try {
      text = new String(Files.readAllBytes(file()), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UsageException("%s cannot be read: %s.".formatted(file(), unreadable), unreadable);
    }
    Map<String, TryEntry> entries = new LinkedHashMap<>();
    List<Integer> corrupt = new ArrayList<>();
    List<String> lines = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      Optional<TryEntry> entry = parse(lines.get(i));
      if (entry.isPresent()) {
        entries.put(entry.get().folder(), entry.get());
      } else {
        corrupt.add(i + 1);
      }
    }
    return new LedgerContent(List.copyOf(entries.values()), corrupt);
  }

  private Optional<TryEntry> parse(String text) {
    JsonNode line;
    try {
      line = Documents.strict(FILE, text, JsonNode.class);
    } catch (UsageException corrupt) {
      return Optional.empty();
    }
    if (line.path("format").asLong(0) > FORMAT) {
      throw new UsageException(
          "%s has format %d, and this release of Ordeal reads formats up to %d. Use the release that wrote it, or a later one."
              .formatted(file(), line.path("format").asLong(0), FORMAT));
    }
    return Optional.of(line.path("entry"))
        .filter(entry -> checksum(entry).equals(line.path("sha256").asString("")))
        .map(entry -> Documents.strict(file().toString(), entry, TryEntry.class));
  }
}
