package org.ordeal.lint.rules;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.lint.container.BrokerLaunch.Start;
import org.ordeal.lint.container.Hosts;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.deployment.BrokerPods;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.rules.LintIssue.Severity;

/** Addresses that a broker's container cannot reach, according to the given files. */
final class HostRules implements Rule {

  private static final Pattern ADDRESS = Pattern.compile("([\\w.-]+):(\\d{1,5})");
  private static final int CONTROLLER_PORT = 9878;
  private static final int DLEDGER_PORT = 40911;

  @Override
  public void check(List<PropertyLines> files, Reporter report) {
    for (PropertyLines file : files) {
      for (BrokerPods pods : file.pods()) {
        PropertyLines read = pods.read(file);
        dialled(read, pods, "namesrvAddr", PropertyValues.NAMESRV_PORT, report);
        if (read.isTrue("enableControllerMode")) {
          dialled(read, pods, "controllerAddr", CONTROLLER_PORT, report);
        }
        // The only member of a group has no peers to dial.
        if (read.isTrue("enableDLegerCommitLog") && read.value("dLegerPeers", "").contains(";")) {
          dialled(read, pods, "dLegerPeers", DLEDGER_PORT, report);
        }
      }
    }
  }

  private static void dialled(
      PropertyLines file, BrokerPods pods, String key, int usualPort, Reporter report) {
    boolean scripted = pods.launch().start() == Start.SCRIPT;
    Hosts hosts = pods.hosts();
    List<Matcher> addresses =
        Stream.of(file.value(key, "").split(";"))
            .map(
                entry ->
                    entry.strip().replaceFirst(key.equals("dLegerPeers") ? "^[^-]*-" : "^", ""))
            .map(ADDRESS::matcher)
            .filter(Matcher::matches)
            // A script may start a NameServer beside the broker.
            .filter(address -> !scripted || !PropertyValues.isLoopback(address.group(1)))
            .toList();
    boolean expected =
        hosts.offers(usualPort)
            || addresses.stream()
                .anyMatch(
                    address -> hosts.offers(port(address)) || hosts.declares(address.group(1)));

    for (Matcher address : addresses) {
      hosts
          .problem(address.group(1), port(address), expected)
          .ifPresent(
              problem ->
                  report.add(
                      scripted ? Severity.NOTE : Severity.WARNING,
                      file.at(key),
                      "has %s for %s, but %s.".formatted(address.group(), pods.name(), problem),
                      scripted
                          ? "Correct it, unless a start script does."
                          : "Write the name and port at which containers reach it."));
    }
  }

  private static int port(Matcher address) {
    return Integer.parseInt(address.group(2));
  }
}
