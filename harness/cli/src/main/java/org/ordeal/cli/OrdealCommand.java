package org.ordeal.cli;

import org.ordeal.cli.console.Version;
import org.ordeal.cli.files.CheckCommand;
import org.ordeal.cli.files.GateCommand;
import org.ordeal.cli.files.LintCommand;
import org.ordeal.cli.files.ReportCommand;
import org.ordeal.cli.files.ServeCommand;
import org.ordeal.cli.live.AuditCommand;
import org.ordeal.cli.live.ClusterCommand;
import org.ordeal.cli.run.CompareCommand;
import org.ordeal.cli.run.ConformanceCommand;
import org.ordeal.cli.run.MatrixCommand;
import org.ordeal.cli.run.ReplayCommand;
import org.ordeal.cli.run.ReproduceCommand;
import org.ordeal.cli.run.RunCommand;
import org.ordeal.cli.run.SmokeCommand;
import org.ordeal.detection.DetectCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The root of the command tree; does nothing by itself. */
@Command(
    name = "ordeal",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description = {
      "Tests whether RocketMQ brokers keep acknowledged messages while processes, networks and disks"
          + " fail.",
      ""
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  ordeal run durability --topology dledger --flush sync --faults kill,partition --time 60s",
      "  ordeal run durability --system rocketmq:5.5.0 --topology dledger --faults kill",
      "  ordeal doctor",
      "",
      "Exit codes: 0 pass, 1 a promise was broken, 2 inconclusive, 64 wrong usage,",
      "70 internal error, 75 the environment lacks something."
    },
    subcommands = {
      RunCommand.class,
      AuditCommand.class,
      SmokeCommand.class,
      MatrixCommand.class,
      CompareCommand.class,
      DetectCommand.class,
      CheckCommand.class,
      ReportCommand.class,
      GateCommand.class,
      ReplayCommand.class,
      ReproduceCommand.class,
      ServeCommand.class,
      ClusterCommand.class,
      ConformanceCommand.class,
      LintCommand.class,
      DoctorCommand.class,
      ImagesCommand.class,
      ListCommand.class,
      CompletionCommand.class,
      HelpCommand.class
    })
final class OrdealCommand implements Runnable {

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "Which command? See below.");
  }
}
