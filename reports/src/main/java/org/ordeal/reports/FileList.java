package org.ordeal.reports;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ordeal.reports.html.FileLinks;
import org.ordeal.reports.html.Html;
import org.ordeal.reports.html.Page;

/** The files of one directory, with links. */
public final class FileList {
  private FileList() {}

  /**
   * Writes the page; its links are relative to the directory.
   *
   * @param title of the page, such as the path within the store
   */
  public static void write(Path directory, String title, Writer out) throws IOException {
    List<Path> files;
    try (Stream<Path> found = Files.list(directory)) {
      files = found.sorted().toList();
    }
    Page.write(out, title, Map.of(), html -> body(html, title, files));
  }

  private static void body(Html html, String title, List<Path> files) throws IOException {
    html.open("header", "class", "verdict plain").open("div", "class", "inner");
    html.open("p", "class", "eyebrow").element("a", "Up", "href", "../").close("p");
    html.element("h1", title, "class", "neutral").close("div").close("header");
    html.open("main", "id", "main").open("section").open("ul");
    for (Path file : files) {
      String name = file.getFileName() + (Files.isDirectory(file) ? "/" : "");
      html.open("li").element("a", name, "href", FileLinks.relative(name)).close("li");
    }
    html.close("ul").close("section").close("main");
  }
}
