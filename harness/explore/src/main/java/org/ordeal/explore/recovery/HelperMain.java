package org.ordeal.explore.recovery;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.ordeal.explore.check.CrashGuarantee;
import org.ordeal.explore.check.ImageCheck;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.check.Ledger;
import org.ordeal.explore.check.MessageAccess;
import org.ordeal.explore.check.Moment;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.store.Documents;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/**
 * The program of the {@link HelperJvm}: one question on each line of standard input, one answer on
 * each line of standard output. It ends with its input.
 */
public final class HelperMain {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final ObjectMapper JSON = StableJson.mapper().build();

  /**
   * All that the helper must know.
   *
   * @param classPath of the broker
   * @param properties of the broker
   */
  public record HelperSetup(
      SystemTraits system,
      List<String> classPath,
      Map<String, String> properties,
      Ledger ledger,
      Configuration member,
      Requirement require) {

    /** Returns the number of stores that are open at a time; empty if there is no fast way. */
    public Optional<Integer> lanes() {
      // A store of Apache mostly waits for its threads.
      return switch (system.lineage()) {
        case APACHE -> Optional.of(6);
        case REFERENCE -> Optional.of(2);
        case OTHER, UNDECLARED -> Optional.empty();
      };
    }
  }

  record HelperRequest(long number, String store, Moment crash) {}

  record HelperAnswer(long number, ImageResult outcome) {}

  /** A store that the system's classes have recovered. */
  interface OpenStore extends AutoCloseable {
    /** Recovers the store; any exception means that it does not start. */
    MessageAccess open(Map<String, String> properties) throws Exception;

    @Override
    void close();
  }

  private final HelperSetup setup;
  private final ImageCheck check;
  private final BlockingQueue<ClassLoader> loaders;

  private HelperMain(HelperSetup setup) throws IOException {
    this.setup = setup;
    this.check =
        new ImageCheck(setup.ledger, new CrashGuarantee(setup.member, setup.system, setup.require));
    int lanes = setup.lanes().orElseThrow();
    this.loaders = new ArrayBlockingQueue<>(lanes);
    ClassLoader shared = loader();
    for (int lane = 0; lane < lanes; lane++) {
      // JRaft takes one node of a name in each class loader.
      loaders.add(setup.system.lineage() == Lineage.REFERENCE ? loader() : shared);
    }
  }

  /** Answers questions; the argument is the file of the {@link HelperSetup}. */
  public static void main(String[] args) throws IOException {
    PrintStream answers = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    System.setOut(System.err);
    HelperMain helper = new HelperMain(Documents.read(Path.of(args[0]), HelperSetup.class));
    ExecutorService threads = Executors.newCachedThreadPool();
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      HelperRequest question = JSON.readValue(line, HelperRequest.class);
      threads.execute(() -> answers.println(helper.answer(question)));
    }
    Runtime.getRuntime().halt(0);
  }

  private ClassLoader loader() throws IOException {
    return BrokerLoader.of(setup.classPath, setup.properties);
  }

  private String answer(HelperRequest question) {
    try {
      ClassLoader loader = loaders.take();
      try {
        Thread.currentThread().setContextClassLoader(loader);
        return JSON.writeValueAsString(
            new HelperAnswer(question.number, outcome(question, loader)));
      } finally {
        loaders.add(loader);
      }
    } catch (JacksonException | InterruptedException e) {
      throw new IllegalStateException("The helper cannot answer.", e);
    }
  }

  private ImageResult outcome(HelperRequest question, ClassLoader loader) {
    Map<String, String> properties =
        ApacheStore.inDirectory(setup.properties, Path.of(question.store));
    AnomalyKind kind = AnomalyKind.DOES_NOT_START;
    try (OpenStore store =
        setup.system.lineage() == Lineage.REFERENCE
            ? new ReferenceBroker(loader)
            : new ApacheStore(loader)) {
      MessageAccess access = store.open(properties);
      kind = AnomalyKind.HANGS;
      // The inspection uses the client of the harness, whose logging looks for services.
      Thread.currentThread().setContextClassLoader(HelperMain.class.getClassLoader());
      return check.of(access, question.crash, TIMEOUT, false);
    } catch (Exception | Error e) {
      return ImageResult.failure(kind, Reflection.describe(e));
    }
  }
}
