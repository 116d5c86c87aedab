package org.ordeal.runner.run;

import java.util.function.BiConsumer;

/** Progress as events of a kind and a text, which leave a simulation through a pipe. */
record RelayedProgress(BiConsumer<String, String> events) implements Progress {

  /** Passes an event of this class on to a listener. */
  static void replay(String kind, String text, Progress listener) {
    switch (kind) {
      case "phase" -> listener.phase(text);
      case "log" -> listener.log(text);
      case "detail" -> listener.detail(text);
      case "proved" -> listener.proved(text);
      case "end" -> listener.end();
      case "tick" -> {
        String[] fields = text.split(" ", 6);
        listener.tick(
            Double.parseDouble(fields[0]),
            Double.parseDouble(fields[1]),
            Long.parseLong(fields[2]),
            Long.parseLong(fields[3]),
            Double.parseDouble(fields[4]),
            fields[5]);
      }
      default -> throw new IllegalArgumentException("A simulation has sent the event " + kind);
    }
  }

  @Override
  public void phase(String phase) {
    events.accept("phase", phase);
  }

  @Override
  public void log(String line) {
    events.accept("log", line);
  }

  @Override
  public void detail(String line) {
    events.accept("detail", line);
  }

  @Override
  public void proved(String line) {
    events.accept("proved", line);
  }

  @Override
  public void tick(
      double elapsedSeconds,
      double totalSeconds,
      long attempted,
      long ok,
      double perSecond,
      String active) {
    events.accept(
        "tick",
        "%s %s %s %s %s %s"
            .formatted(elapsedSeconds, totalSeconds, attempted, ok, perSecond, active));
  }

  @Override
  public void end() {
    events.accept("end", "");
  }
}
