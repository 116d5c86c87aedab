package org.ordeal.cli;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import org.ordeal.cli.console.TerminalFilter;
import org.ordeal.cli.console.Version;
import org.ordeal.cli.files.CheckCommand;
import org.ordeal.cli.files.GateCommand;
import org.ordeal.cli.files.LintCommand;
import org.ordeal.cli.files.ShowCommand;
import org.ordeal.cli.help.HelpCommand;
import org.ordeal.cli.help.Usage;
import org.ordeal.cli.live.AuditCommand;
import org.ordeal.cli.live.ClusterCommand;
import org.ordeal.cli.options.Durations;
import org.ordeal.cli.run.ConformanceCommand;
import org.ordeal.cli.run.ExploreCommand;
import org.ordeal.cli.run.MatrixCommand;
import org.ordeal.cli.run.RunCommand;
import org.ordeal.cli.run.SearchCommand;
import org.ordeal.cli.run.TestCommand;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.suite.events.TestEvent;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The {@code ordeal} command. Its subcommands inherit the options for help and version. */
@Command(
    name = "ordeal",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    versionProvider = Version.class,
    description = {
      "Tests whether RocketMQ brokers keep acknowledged messages while processes, networks and disks"
          + " fail.",
      ""
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  ordeal test conf/",
      "  ordeal run --system 5.5.0 --topology controller --faults kill:master",
      "  ordeal help faults",
      "",
      "Exit codes: " + Usage.EXIT_CODES
    })
public final class Main implements Callable<Integer> {

  /** In the order in which help lists them. */
  private static final List<Class<?>> COMMANDS =
      List.of(
          TestCommand.class,
          RunCommand.class,
          ExploreCommand.class,
          ConformanceCommand.class,
          LintCommand.class,
          AuditCommand.class,
          MatrixCommand.class,
          SearchCommand.class,
          GateCommand.class,
          ShowCommand.class,
          CheckCommand.class,
          ClusterCommand.class,
          DoctorCommand.class,
          HelpCommand.class,
          CompletionCommand.class,
          DevCommand.class);

  private static final Pattern BARE_VERSION = Pattern.compile("--(system|baseline)=\\d+\\.[.\\d]+");

  private static final String NO_MEMORY =
      "ordeal: The heap of the harness is exhausted. Give it more, as in"
          + " ORDEAL_JAVA_OPTIONS=-Xmx2g.";

  @Spec private CommandSpec spec;

  private Main() {}

  @Override
  public Integer call() {
    spec.commandLine().usage(spec.commandLine().getErr());
    return ExitCode.USAGE.number();
  }

  public static void main(String[] arguments) {
    // Numbers also go into patterns and files, which need ASCII digits.
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    if (System.getProperty(ClusterCommand.CLIENT_LOG) == null) {
      System.setProperty(ClusterCommand.CLIENT_LOG, "org/ordeal/cli/no-client-log.xml");
    }
    Thread.setDefaultUncaughtExceptionHandler((_, failure) -> printDefect(System.err, failure));
    int code =
        guarded(
            System.err,
            () ->
                execute(
                    new PrintWriter(System.out, true, System.out.charset()),
                    new PrintWriter(System.err, true, System.err.charset()),
                    arguments));
    // System.exit looks for a logger in every jar, which is a fifth of a short command's time.
    if (code != 0 || Thread.activeCount() > 1) {
      System.exit(code);
    }
  }

  /**
   * Runs a command and catches errors: an uncaught error would exit with 1, which means that a
   * guarantee was violated.
   *
   * @param command gives the exit code
   */
  static int guarded(PrintStream err, IntSupplier command) {
    try {
      return command.getAsInt();
    } catch (OutOfMemoryError exhausted) {
      // A constant message: there may be no memory left to build one.
      err.println(NO_MEMORY);
      return ExitCode.ENVIRONMENT.number();
    } catch (RuntimeException | Error unforeseen) {
      printDefect(err, unforeseen);
      return ExitCode.INTERNAL.number();
    }
  }

  private static void printDefect(PrintStream err, Throwable failure) {
    PrintWriter filtered = TerminalFilter.around(new PrintWriter(err, true, err.charset()));
    filtered.println("ordeal: This is a defect of Ordeal: " + failure);
    failure.printStackTrace(filtered);
  }

  /**
   * Runs one command in this JVM.
   *
   * @return the exit code, see {@link org.ordeal.model.failure.ExitCode}
   */
  public static int execute(PrintWriter out, PrintWriter err, String... arguments) {
    String[] args = withSystems(arguments);
    return commandLine(out, err, args).execute(args);
  }

  /** Writes each system that is a bare version, such as {@code 5.5.0}, as a release of Apache's. */
  private static String[] withSystems(String... arguments) {
    String[] args = arguments.clone();
    for (int i = 1; i < args.length; i++) {
      if (BARE_VERSION.matcher(args[i]).matches()
          || BARE_VERSION.matcher(args[i - 1] + "=" + args[i]).matches()) {
        args[i] = args[i].replaceFirst("[0-9]", "rocketmq:$0");
      }
    }
    return args;
  }

  static CommandLine commandLine(PrintWriter out, PrintWriter err, String... arguments) {
    CommandLine line = new CommandLine(new Main());
    addCommands(line, List.of(arguments));
    Usage.layOut(line);
    line.registerConverter(
        Topology.class,
        name -> UsageException.parse("topology", Topology.class, Labeled.spelling(name)));
    line.registerConverter(
        Flush.class,
        name ->
            UsageException.parse(
                "flush mode", Flush.class, Labeled.spelling(name).replace("-flush", "")));
    line.registerConverter(
        Requirement.class, name -> UsageException.parse("requirement", Requirement.class, name));
    line.registerConverter(
        MetadataMode.class,
        word -> UsageException.parse("metadata mode", MetadataMode.class, word));
    line.registerConverter(TestEvent.class, TestEvent::parse);
    line.registerConverter(Duration.class, new Durations());
    line.setOut(TerminalFilter.around(out));
    line.setErr(TerminalFilter.around(err));
    trustHelp(line);
    ErrorHandler failures = new ErrorHandler(line.getErr(), arguments);
    line.setParameterExceptionHandler(failures);
    line.setExecutionExceptionHandler(failures);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setUsageHelpAutoWidth(true);
    return line;
  }

  /** Lets the styles of the help, which is all Ordeal's own text, pass the filter. */
  private static void trustHelp(CommandLine command) {
    Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>(command.getHelpSectionMap());
    sections.replaceAll((_, section) -> help -> TerminalFilter.trusted(section.render(help)));
    command.getCommandSpec().usageMessage().sectionMap(sections);
    command.getSubcommands().values().stream().distinct().forEach(Main::trustHelp);
  }

  /**
   * Adds the command that is asked for, or all where they may be listed. Building them all takes
   * several times as long as a short command.
   */
  private static void addCommands(CommandLine line, List<String> args) {
    if (args.equals(List.of("--version")) || args.equals(List.of("-V"))) {
      return;
    }
    String first = args.isEmpty() ? "" : args.getFirst();
    List<Class<?>> asked =
        COMMANDS.stream()
            .filter(
                type ->
                    !List.of(HelpCommand.class, CompletionCommand.class, DevCommand.class)
                        .contains(type))
            .filter(type -> type.getAnnotation(Command.class).name().equals(first))
            .toList();
    for (Class<?> type : asked.isEmpty() ? COMMANDS : asked) {
      line.addSubcommand(new CommandLine(type));
    }
    if (asked.isEmpty()) {
      for (PluginCommand plugin : ServiceLoader.load(PluginCommand.class)) {
        CommandLine command = new CommandLine(plugin);
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        (usage.hidden() ? Objects.requireNonNull(line.getSubcommands().get("dev")) : line)
            .addSubcommand(command);
        usage.hidden(false);
      }
    }
  }
}
