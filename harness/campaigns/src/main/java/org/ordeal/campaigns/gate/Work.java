package org.ordeal.campaigns.gate;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.campaigns.reproduce.ShellWords;
import org.ordeal.model.configuration.Secrets;

/**
 * A command that makes results which a policy lacks.
 *
 * @param number chooses the {@link org.ordeal.campaigns.Shard}; it does not depend on what is done
 * @param arguments of {@code ordeal}, without {@code --system} and {@code --store}
 * @param baseline whether the system is the baseline, whose results are kept apart
 */
public record Work(int number, List<String> arguments, String system, boolean baseline) {

  /** Returns all arguments of {@code ordeal}. */
  public List<String> into(Path store) {
    Path directory = baseline ? store.resolve(Store.BASELINE) : store;
    return Stream.concat(
            arguments.stream(), Stream.of("--system", system, "--store", directory.toString()))
        .toList();
  }

  /** Returns the command for a shell, without secrets. */
  public String command(Path store) {
    return Secrets.hidden(into(store)).stream()
        .map(ShellWords::quoted)
        .collect(Collectors.joining(" ", "ordeal ", ""));
  }
}
