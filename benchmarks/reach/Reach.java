import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.IMethodCoverage;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.runtime.RemoteControlReader;
import org.jacoco.core.runtime.RemoteControlWriter;

// Reach AGENT INCLUDES JARS PAGE COMMAND...: runs a command whose brokers carry JaCoCo's agent, writes the page of
// what they never executed, and prints the share of lines that they did, in percent. JARS is a regular expression
// for the names of the jars that count; they are taken from the class paths of the brokers.

/** Brokers are killed, so their counters are fetched all the time. */
static final Duration INTERVAL = Duration.ofMillis(250);

/** Shorter methods are left off the page. */
static final int LEAST_LINES = 5;

final ExecutionDataStore executed = new ExecutionDataStore();
final Set<Path> jars = new ConcurrentSkipListSet<>();

void main(String[] arguments) throws Exception {
  var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  Thread.startVirtualThread(() -> accept(server, arguments[2]));
  var command = new ProcessBuilder(List.of(arguments).subList(4, arguments.length));
  command.environment().put(
      "ORDEAL_BROKER_JAVA_OPTIONS",
      "-javaagent:%s=output=tcpclient,address=127.0.0.1,port=%d,includes=%s"
          .formatted(arguments[0], server.getLocalPort(), arguments[1]));
  var process = command.redirectErrorStream(true).start();
  process.getInputStream().transferTo(System.err);
  if (process.waitFor() != 0 || jars.isEmpty()) {
    System.err.println("The runs failed, or no broker reported what it executed.");
    System.exit(2);
  }
  var classes = new CoverageBuilder();
  synchronized (executed) {
    for (var jar : jars) {
      new Analyzer(executed, classes).analyzeAll(jar.toFile());
    }
  }
  var lines = classes.getBundle("").getLineCounter();
  Files.writeString(Path.of(arguments[3]), page(classes, lines));
  IO.println(Math.round(100 * lines.getCoveredRatio()));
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
          .filter(word -> word.matches("/.*/(" + wanted + ")\\.jar"))
          .forEach(jar -> jars.add(Path.of(jar)));
    }
  } catch (IOException ended) {
    // Another broker has the same jars.
  }
}

void follow(Socket broker) {
  try (broker) {
    var writer = new RemoteControlWriter(broker.getOutputStream());
    var reader = new RemoteControlReader(new BufferedInputStream(broker.getInputStream()));
    reader.setSessionInfoVisitor(_ -> {});
    reader.setExecutionDataVisitor(
        data -> {
          synchronized (executed) {
            executed.put(data);
          }
        });
    do {
      Thread.sleep(INTERVAL);
      writer.visitDumpCommand(true, false);
    } while (reader.read());
  } catch (IOException | InterruptedException killed) {
    // What it executed in its last moment is not counted.
  }
}

String page(CoverageBuilder classes, ICounter lines) {
  var page = new StringBuilder();
  page.append("Default runs executed **%d of %d lines (%.0f %%)**. Methods of %d lines or more that never ran:\n\n"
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
