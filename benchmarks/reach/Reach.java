import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.IMethodCoverage;
import org.jacoco.core.data.ExecutionDataReader;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.data.ExecutionDataWriter;

// Reach AGENTS JARS PAGE COMMAND...: runs a command whose servers have the JVM options AGENTS, writes the page of
// what they never executed, and prints the share of lines that they did, in percent. JARS is a regular expression
// for the names of the jars that count; they are taken from the class paths of the servers.

/** Shorter methods are left off the page. */
static final int LEAST_LINES = 5;

final ExecutionDataStore executed = new ExecutionDataStore();
final Set<Path> jars = new ConcurrentSkipListSet<>();
final StringBuffer steps = new StringBuffer();

void main(String[] arguments) throws Exception {
  var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  Thread.startVirtualThread(() -> accept(server, arguments[1]));
  var command = new ProcessBuilder(List.of(arguments).subList(3, arguments.length));
  for (var kind : List.of("BROKER", "NAMESERVER")) {
    command.environment().put("ORDEAL_" + kind + "_JAVA_OPTIONS", arguments[0] + "=" + server.getLocalPort());
  }
  var process = command.redirectErrorStream(true).start();
  var clock = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  clock.schedule(() -> steps.append(shareSoFar("- after ten minutes")), 10, TimeUnit.MINUTES);
  for (String line; (line = process.inputReader().readLine()) != null; ) {
    System.err.println(line);
    if (line.startsWith("- after ")) {
      steps.append(shareSoFar(line));
    }
  }
  if (process.waitFor() != 0 || jars.isEmpty()) {
    System.err.println("The runs failed, or no broker reported what it executed.");
    System.exit(2);
  }
  var classes = classes();
  var lines = classes.getBundle("").getLineCounter();
  Files.writeString(Path.of(arguments[2]), "Share of the lines so far:\n\n" + steps + "\n" + page(classes, lines));
  try (var counters = Files.newOutputStream(Path.of(arguments[2]).resolveSibling("jacoco.exec"))) {
    executed.accept(new ExecutionDataWriter(counters));
  }
  IO.println(Math.round(100 * lines.getCoveredRatio()));
}

String shareSoFar(String when) throws IOException {
  return "%s: %.0f %%\n".formatted(when, 100 * classes().getBundle("").getLineCounter().getCoveredRatio());
}

CoverageBuilder classes() throws IOException {
  var classes = new CoverageBuilder();
  synchronized (executed) {
    for (var jar : jars) {
      new Analyzer(executed, classes).analyzeAll(jar.toFile());
    }
  }
  return classes;
}

void accept(ServerSocket server, String wanted) {
  try {
    while (true) {
      var broker = server.accept();
      Thread.startVirtualThread(() -> follow(broker));
      ProcessHandle.current().descendants().forEach(each -> findJars(each, wanted));
    }
  } catch (IOException e) {
    throw new UncheckedIOException(e);
  }
}

void findJars(ProcessHandle process, String wanted) {
  try {
    var words = Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
    if (words.contains("-javaagent:")) {
      Stream.of(words.split("[\0:]"))
          .filter(word -> word.matches("/.*/((" + wanted + ")\\.jar|reference-broker/target/classes)"))
          .forEach(jar -> jars.add(Path.of(jar)));
    }
  } catch (IOException ended) {
    // Another broker has the same jars.
  }
}

void follow(Socket broker) {
  try (broker) {
    var reader = new ExecutionDataReader(new BufferedInputStream(broker.getInputStream()));
    reader.setSessionInfoVisitor(_ -> {});
    reader.setExecutionDataVisitor(
        data -> {
          synchronized (executed) {
            executed.put(data);
          }
        });
    reader.read();
  } catch (IOException killed) {
    // What it executed in its last moment is not counted.
  }
}

String page(CoverageBuilder classes, ICounter lines) {
  var page = new StringBuilder();
  page.append("Default commands executed **%d of %d lines (%.0f %%)**. Methods of %d lines or more that never ran:\n\n"
      .formatted(lines.getCoveredCount(), lines.getTotalCount(), 100 * lines.getCoveredRatio(), LEAST_LINES));
  page.append("| class | lines executed | never called |\n|---|---|---|\n");
  classes.getClasses().stream()
      .sorted(Comparator.comparing((IClassCoverage each) -> -each.getLineCounter().getMissedCount()))
      .forEach(
          each -> {
            var own = each.getLineCounter();
            var never =
                each.getMethods().stream()
                    .filter(method -> method.getLineCounter().getCoveredCount() == 0)
                    .filter(method -> method.getLineCounter().getTotalCount() >= LEAST_LINES)
                    .map(IMethodCoverage::getName)
                    .distinct()
                    .collect(Collectors.joining("`, `", "`", "`"));
            if (!never.equals("``")) {
              page.append("| `%s` | %d of %d | %s |\n".formatted(
                  each.getName().replace('/', '.'), own.getCoveredCount(), own.getTotalCount(),
                  own.getCoveredCount() == 0 ? "all" : never));
            }
          });
  return page.toString();
}
