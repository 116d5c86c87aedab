package org.ordeal.reports;

import java.io.IOException;
import java.io.Writer;
import java.util.Map;
import org.ordeal.reports.html.Page;

/**
 * The page of a running cluster, in the style of the reports. Its script gets the cluster's state
 * as server-sent events from {@code events}, beside the page, and posts commands there. Stateless.
 */
public final class LivePage {
  private LivePage() {}

  /**
   * Writes the page; it is the same whatever the state of the cluster.
   *
   * @param data what the script may read, plain data: {@code faults}, the faults that the page
   *     offers; none where people may only watch
   */
  public static void write(Writer out, Map<String, ?> data) throws IOException {
    Page.write(
        out,
        Page.Kind.LIVE,
        "Ordeal: live cluster",
        data,
        html -> html.markup(Page.resource("live.html")));
  }
}
