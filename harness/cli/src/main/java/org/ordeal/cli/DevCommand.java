package org.ordeal.cli;

import org.ordeal.cli.help.ReferenceCommand;
import picocli.CommandLine.Command;

/** {@code ordeal dev}: a group of commands, which the list of commands does not show. */
@Command(
    name = "dev",
    hidden = true,
    description = "Commands for those who develop Ordeal itself.",
    subcommands = {ImagesCommand.class, ReferenceCommand.class},
    footer = "  ordeal dev images")
final class DevCommand {}
