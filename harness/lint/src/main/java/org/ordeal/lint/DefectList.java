package org.ordeal.lint;

import java.lang.module.ModuleDescriptor.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.ordeal.findings.KnownDefect;
import org.ordeal.findings.KnownDefects;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.SystemTraits;

/**
 * Names the known defects that fit a release and its brokers' settings. Thread-safe.
 *
 * <p>A defect is a warning if a release repairs it, its harm is not minor, and it needs no more
 * than one kill or partition. The others are notes.
 */
public final class DefectList {
  private static final int DESCRIBED = 3;

  private DefectList() {}

  /**
   * Describes the gravest defects and those that deserve a warning, and then counts the others in
   * one note. Empty if the release is not known.
   */
  public static List<LintIssue> of(
      SystemTraits system, List<Configuration> brokers, boolean proxy) {
    String release = "RocketMQ " + system.release();
    List<LintIssue> issues = new ArrayList<>();
    int others = 0;
    List<Version> repairs = new ArrayList<>();
    for (KnownDefect one : KnownDefects.all().stream().sorted(KnownDefect.GRAVEST_FIRST).toList()) {
      List<Configuration> hit = brokers.stream().filter(own -> one.affects(system, own)).toList();
      if (system.release().isEmpty() || hit.isEmpty() || (one.configuration().proxy() && !proxy)) {
        continue;
      }
      String repaired = one.releases(hit.getFirst().topology()).repaired();
      String repair =
          repaired == null ? "No release has a repair." : "Repaired in " + repaired + ".";
      boolean warns = repaired != null && one.assessment().isUrgent();
      if (warns || issues.size() < DESCRIBED) {
        String what = "%s. %s".formatted(one.title(), one.releases().evidence());
        issues.add(
            new LintIssue(
                warns ? Severity.WARNING : Severity.NOTE, release, 0, one.id(), what, repair));
      } else {
        others++;
        if (repaired != null) {
          repairs.add(Version.parse(repaired));
        }
      }
    }
    if (others > 0) {
      String repair =
          repairs.isEmpty()
              ? "No release has a repair."
              : "RocketMQ %s repairs %d of them."
                  .formatted(Collections.max(repairs), repairs.size());
      issues.add(
          new LintIssue(
              Severity.NOTE,
              release,
              0,
              "more in 'ordeal help findings'",
              "%d less grave or rarer defects fit this release and these settings."
                  .formatted(others),
              repair));
    }
    return issues;
  }
}
