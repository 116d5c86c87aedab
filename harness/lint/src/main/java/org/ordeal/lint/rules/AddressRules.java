package org.ordeal.lint.rules;

import java.util.List;
import java.util.regex.Pattern;
import org.ordeal.lint.container.BrokerLaunch;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.PropertyLines.Property;
import org.ordeal.lint.rules.LintIssue.Severity;

/** Unreachable addresses. A broker starts with them, but no client finds it. */
final class AddressRules implements Rule {

  /** A name, an IPv4 address, or an IPv6 address with or without brackets and zone. */
  private static final Pattern HOST =
      Pattern.compile("[\\w.-]+|\\[?\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:.]*(%\\w+)?]?");

  /** Words that a tutorial leaves for its reader to replace, such as {@code YOUR_IP}. */
  private static final Pattern FILL_IN = Pattern.compile("(?=.*_)[A-Z0-9_]+");

  /** Comments behind a value and commas are reported by {@link ValueRules}. */
  private static final Pattern REPORTED = Pattern.compile("(?s).*(#|\\s//|,).*");

  /** Returns whether a value can be the name or address of a machine. */
  static boolean isHost(String value) {
    return HOST.matcher(value).matches() && !isFillIn(value);
  }

  /** Returns whether a value is a placeholder for an address. */
  static boolean isFillIn(String value) {
    return FILL_IN.matcher(value).matches();
  }

  @Override
  public void check(List<PropertyLines> files, Reporter report) {
    for (PropertyLines file : files) {
      for (Property entry : file.entries()) {
        String value = entry.value().strip();
        if (value.isEmpty()
            || PropertyValues.isPlaceholder(value)
            || REPORTED.matcher(value).matches()) {
          continue;
        }
        switch (entry.key()) {
          case "brokerIP1", "brokerIP2", "remotingAccessAddr" -> announced(file, entry, report);
          case "namesrvAddr" -> dialled(entry, report);
          case "controllerAddr" -> {
            if (file.isTrue("enableControllerMode")) {
              dialled(entry, report);
            }
          }
          default -> {}
        }
      }
    }
  }

  private static void announced(PropertyLines file, Property entry, Reporter report) {
    String host = entry.value().strip();
    boolean scripted =
        !file.pods().isEmpty()
            && file.pods().stream()
                .allMatch(pods -> pods.launch().start() == BrokerLaunch.Start.SCRIPT);
    if ((!isHost(host) && !(scripted && isFillIn(host))) || host.equals("0.0.0.0")) {
      report.add(
          HOST.matcher(host).matches() ? Severity.WARNING : Severity.ERROR,
          entry,
          "is '%s', which is no address of a machine: it is announced, and others cannot connect."
              .formatted(host),
          "Write the address or name at which others reach this process, without a port.");
    }
  }

  private static void dialled(Property entry, Reporter report) {
    for (String address : entry.value().strip().split(";")) {
      String host = ProcessHost.hostOf(address);
      boolean valid = address.strip().matches(".*:\\d{1,5}") && HOST.matcher(host).matches();
      // A script may replace a word in capitals by a whole list.
      if (!valid && !address.strip().matches("[A-Z_][A-Z0-9_]*")) {
        report.error(
            entry,
            "has the entry '%s', which is not HOST:PORT.".formatted(address),
            "Write for example 10.0.0.1:9876; RocketMQ has no default port here.");
      }
    }
  }
}
