package org.ordeal.cli;

import java.util.concurrent.Callable;
import org.ordeal.model.failure.ExitCode;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code ordeal completion}: a script by which bash and zsh complete commands and options. */
@Command(
    name = "completion",
    description = "Prints a script that completes commands and options in bash and zsh.",
    footer = "  ordeal completion > ~/.local/share/bash-completion/completions/ordeal")
final class CompletionCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    spec.commandLine().getOut().print(AutoComplete.bash("ordeal", spec.root().commandLine()));
    spec.commandLine().getOut().flush();
    return ExitCode.PASS.number();
  }
}
