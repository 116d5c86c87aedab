package org.ordeal.runner.run;

import java.io.IOException;
import java.util.List;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.JunitXml;
import org.ordeal.reports.ReportWriter;

/** The reports that every run gets. */
public final class Reporting {

  private Reporting() {}

  static List<RunContext.ReportWriter> all() {
    return List.of(run -> ReportWriter.write(run.path()), run -> JunitXml.write(run.path()));
  }

  /** Writes every report of a run, again where they are there. */
  public static void write(RunDirectory run) throws IOException {
    for (RunContext.ReportWriter report : all()) {
      report.write(run);
    }
  }
}
