package org.ordeal.cli;

import org.ordeal.cli.console.Subcommand;
import org.ordeal.model.failure.ExitCode;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** {@code ordeal completion}: a script by which bash and zsh complete commands and options. */
@Command(
    name = "completion",
    hidden = true,
    description = "Prints a script that completes commands and options in bash and zsh.",
    footer = "  ordeal completion > ~/.local/share/bash-completion/completions/ordeal")
final class CompletionCommand extends Subcommand {

  @Override
  public Integer call() {
    out().print(AutoComplete.bash("ordeal", spec.root().commandLine()));
    out().flush();
    return ExitCode.PASS.number();
  }
}
