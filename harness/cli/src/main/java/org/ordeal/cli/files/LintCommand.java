package org.ordeal.cli.files;

import static java.util.stream.Collectors.joining;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.options.ReleaseOption;
import org.ordeal.history.text.Plurals;
import org.ordeal.lint.Lint;
import org.ordeal.lint.Lint.LintReport;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.run.ShellWords;
import org.ordeal.model.store.Documents;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal lint}. */
@Command(
    name = "lint",
    description = {
      "Finds mistakes in the property files of a RocketMQ cluster.",
      "Reads property files, the proxy's JSON, Kubernetes manifests, Compose files, and folders of"
          + " these. Files of one cluster are also compared with each other, so name them all.",
      "Exit code: 0 no errors or warnings, 1 an error or a warning, 64 a file cannot be read."
    },
    footer = "  ordeal lint broker-n0.conf broker-n1.conf broker-n2.conf namesrv-n0.conf")
public final class LintCommand extends Subcommand {

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Files or folders of one cluster; - is the standard input.")
  List<Path> files = List.of();

  @Option(
      names = "--system",
      paramLabel = "SYSTEM",
      description =
          "The version that reads the files, such as rocketmq:5.1.0. Default: that of their images, or else any.")
  String system = "";

  @Option(names = "--json", description = "Print one JSON object for each finding, one a line.")
  boolean json;

  @Override
  public Integer call() {
    PrintWriter out = out();
    boolean valid = true;
    List<LintReport> reports = new Lint(ReleaseOption.version(system)).check(files);
    for (LintReport report : reports) {
      List<String> named =
          reports.size() == 1 ? files.stream().map(Path::toString).toList() : report.sources();
      var issues = Stream.concat(report.issues().stream(), report.defects().stream()).toList();
      for (LintIssue issue : issues) {
        out.println(json ? Documents.tree(issue).toString() : issue.text());
      }
      valid &= issues.stream().allMatch(f -> f.severity() == Severity.NOTE);
      boolean hasErrors = report.issues().stream().anyMatch(f -> f.severity() == Severity.ERROR);
      if (json || report.cluster().isEmpty()) {
        report.unread().forEach(err()::println);
      }
      if (!json) {
        out.println(
            "%s, %s, %s in %s."
                .formatted(
                    count(issues, Severity.ERROR),
                    count(issues, Severity.WARNING),
                    count(issues, Severity.NOTE),
                    Plurals.counted(report.files().size(), "file")));
        String advice =
            "%s Try: ordeal run durability%s%s --like %s"
                .formatted(
                    hasErrors ? " That holds only once the errors are fixed." : "",
                    report.options().orElse(""),
                    system.isEmpty() ? "" : " --system " + system,
                    named.stream().map(LintCommand::argument).collect(joining(" ")));
        report
            .cluster()
            .map(text -> report.options().isEmpty() ? text : text + advice)
            .ifPresent(out::println);
      }
    }
    out.flush();
    return (valid ? ExitCode.PASS : ExitCode.VIOLATED).number();
  }

  /** Returns the name of a file as a word of a command that can be pasted. */
  private static String argument(String file) {
    return file.equals("-") || file.startsWith("/dev/") ? "FILE" : ShellWords.quoted(file);
  }

  private static String count(List<LintIssue> issues, Severity severity) {
    return Plurals.counted(
        issues.stream().filter(f -> f.severity() == severity).count(), severity.label());
  }
}
