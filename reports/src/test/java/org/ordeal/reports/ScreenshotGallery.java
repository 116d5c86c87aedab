package org.ordeal.reports;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.ordeal.history.Verdict;
import org.ordeal.reports.summary.SummaryWriter;

/** Writes sample pages and pictures of them into a directory, for people to look at. */
final class ScreenshotGallery {
  private ScreenshotGallery() {}

  public static void main(String[] arguments) throws Exception {
    Path directory = Files.createDirectories(Path.of(arguments[0]).toAbsolutePath());
    for (Verdict verdict : List.of(Verdict.FAIL, Verdict.PASS, Verdict.UNKNOWN)) {
      String name = verdict.name().toLowerCase(Locale.ROOT);
      Path run =
          SampleEvidence.write(
              SampleRun.of(verdict), 5, directory.resolve("store/durability/" + name));
      ReportWriter.writeXml(run);
      Path page = ReportWriter.write(run, null);
      boolean all = verdict == Verdict.FAIL;
      shoot(directory, page, name + "-wide-light", 1400, all ? 4600 : 1500, false);
      if (all) {
        shoot(directory, page, name + "-wide-dark", 1400, 4600, true);
        shoot(directory, page, name + "-phone-light", 500, 6000, false);
        shoot(directory, page, name + "-phone-dark", 500, 3000, true);
        String pdf = directory.resolve(name + ".pdf").toString();
        Chromium.run(directory, page, "--print-to-pdf=" + pdf);
      }
    }
    Path store = directory.resolve("store");
    Path summary = new SummaryWriter(JenkinsHeaderIT.gate(store)).write(store);
    shoot(directory, summary, "summary-wide", 1400, 3000, false);
    shoot(directory, summary, "summary-phone", 500, 6000, false);
    Path index = Files.writeString(store.resolve("runs.html"), StoreIndex.page(store));
    shoot(directory, index, "index", 1400, 500, false);
  }

  private static void shoot(
      Path directory, Path page, String name, int width, int height, boolean dark)
      throws Exception {
    String output =
        Chromium.run(
            directory,
            page,
            "--screenshot=" + directory.resolve(name + ".png"),
            "--window-size=" + width + "," + height,
            dark
                ? "--blink-settings=preferredColorScheme=0"
                : "--blink-settings=preferredColorScheme=1");
    Chromium.console(output).forEach(System.out::println);
  }
}
