package org.ordeal.cli.console;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import org.ordeal.history.settings.NodeNames;
import org.ordeal.runner.run.Progress;

/**
 * Progress on standard error: on a terminal one line that is rewritten, elsewhere plain lines, one
 * every ten seconds of load. Short output shows stages and details only in the rewritten line, and
 * has a plain line every minute. Safe for use by several threads.
 */
final class ConsoleProgress implements Progress {

  // The terminal cuts the line at its own edge: a line that wraps is not rewritten, but repeated.
  private static final String NO_WRAP = TerminalFilter.trusted("\u001b[?7l");
  private static final String WRAP = TerminalFilter.trusted("\u001b[?7h");

  private static final String ERASE_LINE = TerminalFilter.trusted("\r\u001b[K");

  private static final double PLAIN_INTERVAL_SECONDS = 10;
  private static final double BRIEF_INTERVAL_SECONDS = 60;

  private final PrintWriter err;
  private final boolean terminal;
  private String phase = "";
  private boolean live;
  private String lastDetail = "";
  volatile boolean brief;

  /** False to leave out each injection and each healing, where a command makes many runs. */
  volatile boolean details = true;

  volatile NodeNames names = new NodeNames(Map.of());
  private double lastPlain = -PLAIN_INTERVAL_SECONDS;

  ConsoleProgress(PrintWriter err, boolean terminal) {
    this.err = err;
    this.terminal = terminal;
  }

  @Override
  public synchronized void phase(String name) {
    end();
    phase = name;
    lastPlain = brief ? 0 : -PLAIN_INTERVAL_SECONDS;
    lastDetail = "";
    if (brief) {
      rewrite(name);
    } else {
      err.println("[" + name + "]");
      err.flush();
    }
  }

  @Override
  public void detail(String line) {
    show(line, details);
  }

  @Override
  public void proved(String line) {
    show(line, true);
  }

  private synchronized void show(String line, boolean wanted) {
    if (brief || !wanted) {
      lastDetail = line.lines().findFirst().orElse("");
    } else {
      log(line);
    }
  }

  private void rewrite(String line) {
    if (terminal) {
      err.print(ERASE_LINE + NO_WRAP + "  " + line + WRAP);
      err.flush();
      live = true;
    }
  }

  @Override
  public synchronized void log(String line) {
    if (live) {
      err.print(ERASE_LINE);
      live = false;
    }
    err.println("  " + names.in(line));
    err.flush();
  }

  @Override
  public synchronized void tick(
      double elapsed, double total, long attempted, long ok, double perSecond, String active) {
    String line =
        String.format(
            Locale.ROOT,
            "%s %3.0f/%.0f s  %5.0f op/s  %d of %d ok%s",
            phase,
            elapsed,
            total,
            perSecond,
            ok,
            attempted,
            active.isEmpty() ? "" : "  " + names.in(active));
    rewrite(active.isEmpty() ? line + "  " + names.in(lastDetail) : line);
    if (!terminal
        && elapsed - lastPlain >= (brief ? BRIEF_INTERVAL_SECONDS : PLAIN_INTERVAL_SECONDS)) {
      lastPlain = elapsed;
      err.println("  " + line);
      err.flush();
    }
  }

  @Override
  public synchronized void end() {
    if (live) {
      err.print(brief ? ERASE_LINE : System.lineSeparator());
      err.flush();
      live = false;
    }
  }
}
