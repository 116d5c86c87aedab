package org.ordeal.model.failure;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Request that cannot be met: an unknown name, an impossible combination, a file that is missing or
 * corrupt. Exit code 64.
 */
public sealed class UsageException extends OrdealException permits ImpossibleException {

  public UsageException(String message) {
    super(ExitCode.USAGE, message, null);
  }

  public UsageException(String message, Throwable cause) {
    super(ExitCode.USAGE, message, cause);
  }

  /**
   * Returns the constant whose {@code toString} is a name.
   *
   * @param kind what the constants are, such as {@code topology}
   * @throws UsageException where there is none
   */
  public static <E extends Enum<E>> E parse(String kind, Class<E> type, String name) {
    return named(kind, name, List.of(type.getEnumConstants()), String::valueOf);
  }

  /**
   * Returns the error for an unknown name, with the nearest known names.
   *
   * @param kind what it should have been the name of, such as {@code fault}
   * @param name what was given
   * @param known all valid names
   */
  public static UsageException unknownName(String kind, String name, Collection<String> known) {
    return new UsageException(
        "There is no %s called '%s'. %s".formatted(kind, name, Suggestions.message(name, known)));
  }

  /**
   * Returns the one of some things that has a name.
   *
   * @throws UsageException where there is none
   */
  public static <T> T named(String kind, String name, List<T> all, Function<T, String> nameOf) {
    List<String> names = all.stream().map(nameOf).toList();
    if (!names.contains(name)) {
      throw unknownName(kind, name, names);
    }
    return all.get(names.indexOf(name));
  }
}
