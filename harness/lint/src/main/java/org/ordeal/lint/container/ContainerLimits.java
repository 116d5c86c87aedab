package org.ordeal.lint.container;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory and the user of a broker's container. Immutable.
 *
 * @param memoryBytes its limit; 0 for none
 * @param heapBytes the maximum heap that its variables set; 0 where they set none
 * @param uid of its process; -1 where it is not known
 */
public record ContainerLimits(long memoryBytes, long heapBytes, int uid) {

  /** The user of Apache's image. */
  private static final int ROCKETMQ_UID = 3000;

  /** The variables that the start scripts put behind their own heap; the later one wins. */
  private static final List<String> HEAP_VARIABLES =
      List.of("HEAP_OPTS", "BROKER_MEM", "JAVA_OPT_EXT");

  private static final Pattern MAX_HEAP = Pattern.compile("-Xmx(\\d+[kKmMgG]?)\\b");
  private static final Pattern SIZE = Pattern.compile("(\\d{1,15}(?:\\.\\d+)?) ?([kmgt]?)(i?)b?");

  /**
   * Reads the limits of a container.
   *
   * @param variables its environment, with the values that are known
   */
  public static ContainerLimits of(
      Container container, Map<String, String> variables, long memoryBytes) {
    long heap =
        HEAP_VARIABLES.stream()
            .flatMap(name -> MAX_HEAP.matcher(variables.getOrDefault(name, "")).results())
            .mapToLong(flag -> binarySize(flag.group(1)))
            .reduce(0, (_, later) -> later);
    String user = container.user().replaceFirst(":.*", "");
    int uid =
        switch (user) {
          case "", "rocketmq" -> container.image().isApaches() ? ROCKETMQ_UID : -1;
          case "root" -> 0;
          default -> user.matches("\\d{1,9}") ? Integer.parseInt(user) : -1;
        };
    return new ContainerLimits(memoryBytes, heap, uid);
  }

  /** Reads a size of Java or Compose, in which {@code 1g} is 1 GiB; 0 for any other text. */
  public static long binarySize(String text) {
    return size(text, 1024);
  }

  /**
   * Reads a size of Kubernetes, in which {@code 1G} is less than {@code 1Gi}; 0 for any other text.
   */
  public static long quantity(String text) {
    return size(text, 1000);
  }

  private static long size(String text, int base) {
    Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
    if (!size.matches()) {
      return 0;
    }
    int power = size.group(2).isEmpty() ? 0 : "kmgt".indexOf(size.group(2)) + 1;
    return (long)
        (Double.parseDouble(size.group(1))
            * Math.pow(size.group(3).isEmpty() ? base : 1024, power));
  }
}
