package org.ordeal.lint.rules;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.deployment.OddCharacters;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.PropertyLines.Property;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;

/**
 * Rules for single lines: comments behind values, trailing blanks, unknown and repeated keys,
 * values that do not parse (rocketmq#7659, #7285, #9082).
 */
record ValueRules(KnownKeys keys, String version) implements Rule {
  private static final Set<String> ADDRESS_LISTS =
      Set.of("namesrvAddr", "controllerAddr", "dLegerPeers", "controllerDLegerPeers");

  private static final Pattern COMMENT = Pattern.compile("^#|\\s(#|//)");

  /** A letter of UTF-8 or GBK, read as Latin-1. */
  private static final Pattern RAW_BYTES = Pattern.compile("[\\x80-\\xff]{2}");

  private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf"; // as RocketMQ reads it

  /** Paths that RocketMQ derives from storePathRootDir, whatever a file sets them to. */
  private static final Map<String, String> DERIVED =
      Map.of(
          "storePathConsumeQueue", "consumequeue",
          "storePathIndex", "index",
          "storeCheckpoint", "checkpoint",
          "abortFile", "abort");

  @Override
  public void check(List<PropertyLines> files, Reporter report) {
    for (PropertyLines file : files) {
      Set<String> seen = new HashSet<>();
      for (Property entry : file.entries()) {
        if (!seen.add(entry.key())) {
          report.warning(
              entry,
              "is set more than once in this file; only this last value counts.",
              "Remove the other line.");
        }
        checkEntry(file, entry, report);
      }
    }
  }

  private void checkEntry(PropertyLines file, Property entry, Reporter report) {
    KnownKeys.Key known = keys.key(file.kind(), entry.key());
    if (entry.line() == 0 && AccessSettings.isExternal(entry.key())) {
      return;
    } else if (OddCharacters.occurIn(entry.key())) {
      oddKey(entry, report);
      return;
    } else if (known == null) {
      unknown(file, entry, report);
      return;
    }
    otherVersions(file, entry, known, report);
    if (PropertyValues.isPlaceholder(entry.value())) {
      reference(file, entry, report);
      return;
    }
    backslashes(entry, report);
    KnownKeys.Type type = known.type();
    String value = entry.value();
    if (COMMENT.matcher(value).find()) {
      report.error(
          entry,
          "has a comment behind its value, but a property file knows comments only at the"
              + " beginning of a line: the value is '%s'%s"
                  .formatted(
                      value,
                      type == KnownKeys.Type.TEXT
                          ? "."
                          : ", which does not parse, and RocketMQ silently uses its default."),
          "Put the comment on a line of its own.");
      return;
    }
    if (OddCharacters.occurIn(value) && oddValue(file, entry, type, report)) {
      return;
    }
    if (!value.equals(value.trim())) {
      report.add(
          type == KnownKeys.Type.TEXT ? Severity.WARNING : Severity.ERROR,
          entry,
          "has blanks behind its value: the value is '%s'%s"
              .formatted(
                  value,
                  type == KnownKeys.Type.TEXT
                      ? ", blanks included before RocketMQ 5.2.0."
                      : type == KnownKeys.Type.BOOLEAN
                          ? ", which RocketMQ reads as false, whatever it says."
                          : ", which does not parse, and RocketMQ silently uses its default."),
          "Remove the blanks.");
      return;
    }
    type.problem(value).ifPresent(problem -> report.error(entry, problem, "Correct the value."));
    if (ADDRESS_LISTS.contains(entry.key()) && value.contains(",")) {
      report.error(
          entry,
          "separates addresses by ',', but RocketMQ splits at ';' and takes all of it for one"
              + " address.",
          "Write ';' between the addresses.");
    }
  }

  /** Reports a value that refers to another key of the file: no script is likely to fill it in. */
  private static void reference(PropertyLines file, Property entry, Reporter report) {
    file.entries().stream()
        .map(Property::key)
        .filter(key -> !key.equals(entry.key()) && entry.value().contains("${" + key + "}"))
        .findFirst()
        .ifPresent(
            key ->
                report.warning(
                    entry,
                    "refers to ${%s}, which RocketMQ does not expand.".formatted(key),
                    "Write the value out."));
  }

  private static void backslashes(Property entry, Reporter report) {
    if (entry.key().contains("Path") && entry.value().matches("(?s)[A-Za-z]:[^\\\\/].*")) {
      report.error(
          entry,
          "has single backslashes, which a property file drops or reads as escapes.",
          "Write / or two backslashes.");
    }
  }

  /** Reports a key that the selected version, or the newest, does not know. */
  private void otherVersions(
      PropertyLines file, Property entry, KnownKeys.Key known, Reporter report) {
    if (keys.lacks(version.isEmpty() ? keys.newest() : version, known)) {
      report.add(
          version.isEmpty() ? Severity.NOTE : Severity.WARNING,
          entry,
          "is known to RocketMQ %s only; %s passes it over in silence."
              .formatted(
                  known.since().equals(known.until())
                      ? known.since()
                      : "%s to %s".formatted(known.since(), known.until()),
                  version.isEmpty() ? keys.newest() : version),
          keys.nearest(file.kind(), entry.key(), version)
              .map(near -> "There it may be %s.".formatted(near))
              .orElse("Remove it there."));
    }
  }

  private static void oddKey(Property entry, Reporter report) {
    String key = OddCharacters.removeFrom(entry.key());
    boolean saysNothing = key.isEmpty() ? !entry.value().matches("\\w.*") : key.matches("[#!].*");
    // In "BLANK key=value", the odd blank is the key, and the rest is its value.
    String meant = key.isEmpty() ? entry.value().split("\\W", 2)[0] : key;
    Property at = new Property(entry.file(), entry.line(), saysNothing ? "line" : meant, "");
    String odd = OddCharacters.first(entry.key()).orElseThrow();
    if (entry.key().startsWith(BYTE_ORDER_MARK)) {
      if (!saysNothing) {
        report.error(
            at,
            "has a byte-order mark before it, so RocketMQ does not know the key.",
            "Save the file as UTF-8 without the mark.");
      }
    } else if (saysNothing) {
      report.note(
          at,
          "begins with %s, so RocketMQ takes it for an unknown key.".formatted(odd),
          "Remove that.");
    } else {
      report.error(
          at,
          "has %s in or beside its key, so RocketMQ does not know the key and ignores the line."
              .formatted(odd),
          "Type the line again in ASCII.");
    }
  }

  /** Returns whether the value was reported. Text may have letters that are written as escapes. */
  private static boolean oddValue(
      PropertyLines file, Property entry, KnownKeys.Type type, Reporter report) {
    boolean text = type == KnownKeys.Type.TEXT && !PropertyLines.isChoice(entry.key());
    Optional<String> odd =
        text ? OddCharacters.firstBlank(entry.value()) : OddCharacters.first(entry.value());
    if (odd.isPresent()) {
      String effect =
          text
              ? "which is part of the value for RocketMQ"
              : "so RocketMQ silently uses "
                  + (type == KnownKeys.Type.BOOLEAN ? "false" : "its default");
      report.error(
          entry,
          "has %s in its value, %s.".formatted(odd.get(), effect),
          "Type the line again in ASCII.");
      return true;
    }
    if (file.kind() != ServerKind.PROXY && RAW_BYTES.matcher(entry.value()).find()) {
      report.warning(
          entry,
          "has letters outside of ASCII. RocketMQ reads the file as Latin-1, and gets other letters than you see.",
          "Write each as \\uXXXX, or use ASCII.");
      return true;
    }
    return false;
  }

  private void unknown(PropertyLines file, Property entry, Reporter report) {
    String derived = DERIVED.get(entry.key());
    if (derived != null && file.kind() == ServerKind.BROKER) {
      String place = file.value("storePathRootDir", "~/store").strip() + "/" + derived;
      boolean same = entry.value().strip().equals(place);
      report.add(
          same ? Severity.NOTE : Severity.WARNING,
          entry,
          "has no effect: the place is %s, below storePathRootDir.".formatted(place),
          "Remove the line.");
      return;
    }
    if (entry.key().equals("fastListenPort")) {
      report.warning(
          entry,
          "has no effect: the port of the fast channel is listenPort - 2.",
          "Remove the line.");
      return;
    }
    ServerKind other = file.kind() == ServerKind.BROKER ? ServerKind.NAMESRV : ServerKind.BROKER;
    String advice =
        keys.knows(other, entry.key())
            ? "It is a key of the %s; move it there.".formatted(other.describe())
            : keys.nearest(file.kind(), entry.key(), version)
                .map(near -> "Did you mean %s?".formatted(near))
                .orElse("Look it up in your build, which may be newer or a fork.");
    if (!version.isEmpty() && keys.isBefore(keys.newest(), version)) {
      report.note(
          entry,
          "is not checked: the table of keys ends with RocketMQ %s, and your release is newer."
              .formatted(keys.newest()),
          "Look it up in your release.");
      return;
    }
    report.add(
        // A plug-in of the store has keys of its own.
        file.get("messageStorePlugIn") == null ? Severity.WARNING : Severity.NOTE,
        entry,
        "is no key that RocketMQ %s to %s knows here: it is passed over in silence."
            .formatted(keys.oldest(), keys.newest()),
        advice);
  }
}
