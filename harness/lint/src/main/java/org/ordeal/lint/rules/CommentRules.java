package org.ordeal.lint.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.PropertyLines.Comment;

/**
 * Looks into blocks of settings that were commented out: whoever takes the marks away gets them, so
 * a clash of ports in there is told beforehand, as a warning.
 */
public final class CommentRules implements Rule {
  private final Rule inner;

  public CommentRules(Rule inner) {
    this.inner = inner;
  }

  @Override
  public void check(List<PropertyLines> files, Consumer<Finding> report) {
    for (PropertyLines file : files) {
      List<PropertyLines.Entry> entries = new ArrayList<>();
      for (Comment comment : file.comments()) {
        PropertyLines parsed = PropertyLines.parse(file.name(), comment.text());
        for (PropertyLines.Entry entry : parsed.entries()) {
          if (comment.text().matches("[A-Za-z0-9]+\\s*=.*")) {
            entries.add(new PropertyLines.Entry(comment.line(), entry.key(), entry.value()));
          }
        }
      }
      if (entries.stream().noneMatch(entry -> entry.key().equals("controllerDLegerPeers"))) {
        continue;
      }
      inner.check(
          List.of(new PropertyLines(file.name(), file.kind(), entries, List.of())),
          finding ->
              report.accept(
                  new Finding(
                      Finding.Severity.WARNING,
                      finding.file(),
                      finding.line(),
                      finding.key(),
                      "(commented out) " + finding.what(),
                      finding.advice())));
    }
  }
}
