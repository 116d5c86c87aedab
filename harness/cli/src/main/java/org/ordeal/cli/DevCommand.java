package org.ordeal.cli;

import java.nio.file.Path;
import org.ordeal.cli.help.ReferenceCommand;
import org.ordeal.cli.run.RecordCommand;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.model.store.Documents;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordeal dev}: a group of commands, which the list of commands does not show. */
@Command(
    name = "dev",
    hidden = true,
    description = "Commands for those who develop Ordeal itself.",
    subcommands = {ImagesCommand.class, RecordCommand.class, ReferenceCommand.class},
    footer = "  ordeal dev images")
final class DevCommand {

  @Command(
      name = "protocol",
      description = "Writes the pages on the protocol from the recorded answers.",
      footer = "  ordeal dev protocol docs/protocol")
  void protocol(@Parameters(paramLabel = "DIR") Path directory) {
    ConformanceSuite.pages()
        .forEach((name, text) -> Documents.saveText(directory.resolve(name), text));
  }
}
