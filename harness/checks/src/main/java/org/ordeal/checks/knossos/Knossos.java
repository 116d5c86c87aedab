package org.ordeal.checks.knossos;

import clojure.java.api.Clojure;
import clojure.lang.IFn;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.linearizability.Models;
import org.ordeal.checks.linearizability.search.ModelMismatchException;
import org.ordeal.checks.linearizability.search.ObjectModel;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.CanonicalText;
import org.ordeal.history.format.HistorySource;

/**
 * Knossos, loaded at run time. Safe for use by several threads. A search that outlives its budget
 * is abandoned on a daemon thread.
 */
public record Knossos(ClassLoader loader, IFn program) {

  /** Knossos's stack depth grows with the history. */
  private static final long STACK_BYTES = 256L << 20;

  /**
   * A function from model, initial value, history and time limit in milliseconds, all but the last
   * as text, to the result as text. The table of memoized states is kept small since the time limit
   * does not cover making it.
   *
   * <p>Knossos has no model of a log, so the program defines one. It shares no code with ours.
   */
  private static final String PROGRAM =
      """
      (do
        (ns org.ordeal.knossos)
        (require '[clojure.edn] '[knossos.competition] '[knossos.model] '[knossos.history]
                 '[knossos.model.memo])
        (when-let [v (resolve 'knossos.model.memo/max-state-space)]
          (alter-var-root v (constantly 16)))
        (defrecord Log [base entries]
          knossos.model.Model
          (step [this op]
            (let [[argument result] (:value op)
                  end    (+ base (count entries))
                  offset (if (vector? argument) (first argument) argument)
                  [expected successor]
                  (case (:f op)
                    (:append :send) [[end argument] (Log. base (conj entries argument))]
                    :max-offset     [end this]
                    :read           [(cond (>= offset end)  [offset 'null]
                                           (>= offset base) [offset (entries (- offset base))])
                                     this])]
              (if (or (nil? result) (= result expected))
                successor
                (knossos.model/inconsistent "the log has another result")))))
        (fn [model initial history limit]
          (let [initial (clojure.edn/read-string initial)
                model   (case model
                          "register"        (knossos.model/register initial)
                          "cas-register"    (knossos.model/cas-register initial)
                          "log"             (Log. (if (number? initial) initial 0) [])
                          "fifo-queue"      (knossos.model/fifo-queue)
                          "unordered-queue" (knossos.model/unordered-queue))
                history (knossos.history/parse-ops (clojure.edn/read-string history))
                result  (knossos.competition/analysis model history {:time-limit limit})]
            (str (pr-str (:valid? result)) " " (pr-str (:index (:op result)))
                 " " (pr-str (:cause result))))))
      """;

  /**
   * Loads Clojure and Knossos; takes seconds.
   *
   * @param classpath folders (with the jars in them) and jars, separated as in a class path; null
   *     for the class path of this process
   * @throws KnossosMissingException if it is not there
   */
  public static Knossos load(@Nullable String classpath) {
    String where = classpath == null ? "on the class path" : "in " + classpath;
    ClassLoader loader = Knossos.class.getClassLoader();
    try {
      if (classpath != null) {
        loader = new URLClassLoader("knossos", urls(classpath), loader);
      }
      return load(loader);
    } catch (RuntimeException | LinkageError | IOException e) {
      throw new KnossosMissingException(where, rootOf(e));
    }
  }

  private static Throwable rootOf(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }

  private static URL[] urls(String classpath) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String element : classpath.split(File.pathSeparator)) {
      Path path = Path.of(element);
      urls.add(path.toUri().toURL());
      if (Files.isDirectory(path)) {
        try (Stream<Path> files = Files.list(path)) {
          for (Path jar :
              files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
            urls.add(jar.toUri().toURL());
          }
        }
      }
    }
    return urls.toArray(URL[]::new);
  }

  private static Knossos load(ClassLoader loader) throws IOException {
    // Clojure would not look again if another class loader has supplied Knossos before.
    if (loader.getResource("knossos/competition.clj") == null) {
      throw new NoSuchFileException("knossos/competition.clj");
    }
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return new Knossos(loader, (IFn) Clojure.var("clojure.core", "load-string").invoke(PROGRAM));
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /**
   * Checks a history; a key at a time, since Knossos knows of one object only.
   *
   * @return {@code unknown} with the reason where Knossos cannot say, or the history holds what it
   *     cannot express
   */
  public CheckResult check(
      HistorySource history, String model, @Nullable Object initial, CheckBudget budget)
      throws IOException {
    long start = System.nanoTime();
    ObjectModel objectModel = Models.find(model, initial);
    Map<String, List<Operation>> objects = new LinkedHashMap<>();
    long operations = 0;
    boolean said = false;
    Map<Integer, String> keys = new LinkedHashMap<>();
    Optional<String> truncated;
    try (OperationStream stream = history.open()) {
      while (stream.hasNext()) {
        Operation operation = stream.next();
        if (operation.byNemesis() || objectModel.ignores(operation.f())) {
          continue;
        }
        if (objectModel.code(operation.f()) < 0) {
          throw new ModelMismatchException(
              "model %s has no operation %s (index %d)"
                  .formatted(model, operation.f(), operation.index()));
        }
        if (operation.type() == OperationType.INVOKE) {
          operations++;
          keys.put(operation.process(), String.valueOf(operation.key()));
        }
        said |= operation.type() == OperationType.OK;
        String key = keys.getOrDefault(operation.process(), "null");
        objects.computeIfAbsent(key, k -> new ArrayList<>()).add(operation);
      }
      truncated = stream.truncated();
    }
    Verdict verdict = said ? Verdict.PASS : Verdict.UNKNOWN;
    String reason =
        said
            ? "Knossos found a linearization of every object"
            : "no operation is known to have completed, so nothing was tested";
    for (Map.Entry<String, List<Operation>> object : objects.entrySet()) {
      KnossosAnswer answer =
          checkOne(
              object.getValue(),
              model,
              initial,
              budget.time().minusNanos(System.nanoTime() - start));
      if (verdict.and(answer.verdict) != verdict) {
        verdict = answer.verdict;
        reason = (objects.size() > 1 ? object.getKey() + ": " : "") + answer.reason;
      }
    }
    if (verdict == Verdict.PASS && truncated.isPresent()) {
      verdict = Verdict.UNKNOWN;
      reason =
          "nothing is wrong as far as the history goes, but it was cut short: " + truncated.get();
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    return new CheckResult(
        "knossos", verdict, reason, operations, seconds, Map.of(), List.of(), Map.of());
  }

  private record KnossosAnswer(Verdict verdict, String reason) {}

  private KnossosAnswer checkOne(
      List<Operation> operations, String model, @Nullable Object initial, Duration left) {
    if (left.toMillis() <= 0) {
      return new KnossosAnswer(Verdict.UNKNOWN, "the time budget is used up");
    }
    String inexpressible = inexpressible(operations, model);
    if (inexpressible != null) {
      return new KnossosAnswer(Verdict.UNKNOWN, inexpressible);
    }
    String history = edn(operations, model);
    String first = CanonicalText.of(initial);
    var answer =
        new FutureTask<>(
            () -> String.valueOf(program.invoke(model, first, history, left.toMillis())));
    Thread thread = new Thread(null, answer, "knossos", STACK_BYTES);
    thread.setDaemon(true);
    thread.setContextClassLoader(loader);
    thread.start();
    try {
      return parse(answer.get(left.toMillis() + 2000, TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      return new KnossosAnswer(Verdict.UNKNOWN, "Knossos did not finish within its time");
    } catch (ExecutionException e) {
      return new KnossosAnswer(Verdict.UNKNOWN, "Knossos has failed: " + rootOf(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while Knossos was at work", e);
    }
  }

  private static KnossosAnswer parse(String text) {
    String[] words = text.split(" ", 3);
    return switch (words[0]) {
      case "true" -> new KnossosAnswer(Verdict.PASS, "Knossos found a linearization");
      case "false" ->
          new KnossosAnswer(
              Verdict.FAIL,
              "Knossos found no linearization at the completion with index " + words[1]);
      default ->
          new KnossosAnswer(Verdict.UNKNOWN, "Knossos does not know: " + words[words.length - 1]);
    };
  }

  /** Returns why Knossos cannot express a history, or null. */
  private static @Nullable String inexpressible(List<Operation> operations, String model) {
    if (model.equals("cas-register-strict")) {
      return "Knossos ignores every failed operation, so it has no model " + model;
    }
    if (!model.endsWith("queue")) {
      return null;
    }
    int open = 0;
    for (Operation operation : operations) {
      if (!operation.f().equals("dequeue")) {
        continue;
      }
      open += operation.type() == OperationType.INVOKE ? 1 : -1;
      if (operation.type() == OperationType.OK && operation.value() == null) {
        return "the queues of Knossos have no dequeue that finds them empty";
      }
      if (operation.type() == OperationType.INFO) {
        return "the queues of Knossos have no dequeue of unknown outcome";
      }
    }
    return open > 0 ? "the queues of Knossos have no dequeue of unknown outcome" : null;
  }

  /**
   * Returns the operations as one EDN vector. Knossos takes nil for "any value", so that stands
   * only for the result that a read does not have yet; null is a symbol. The value of an operation
   * on a log is {@code [argument result]}.
   */
  static String edn(List<Operation> operations, String model) {
    StringJoiner text = new StringJoiner("\n", "[", "]");
    Map<Integer, @Nullable Object> arguments = new HashMap<>();
    for (Operation operation : operations) {
      String f = operation.f();
      if (operation.type() == OperationType.INVOKE) {
        arguments.put(operation.process(), operation.value());
      }
      String argument = CanonicalText.of(arguments.get(operation.process()));
      String result =
          operation.type() == OperationType.OK ? CanonicalText.of(operation.value()) : "nil";
      String value = f.equals("read") || f.equals("dequeue") ? result : argument;
      if (model.equals("log")) {
        value = "[" + argument + " " + result + "]";
      }
      text.add(
          "{:index %s, :time %s, :process %s, :type :%s, :f :%s, :value %s}"
              .formatted(
                  operation.index(),
                  operation.time(),
                  operation.process(),
                  operation.type().name().toLowerCase(Locale.ROOT),
                  f,
                  value));
    }
    return text.toString();
  }
}
