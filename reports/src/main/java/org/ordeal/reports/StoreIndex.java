package org.ordeal.reports;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import org.ordeal.reports.html.AtomicFile;

/** The index of a store: every run, newest first, failed ones easy to find. Stateless. */
public final class StoreIndex {
  private StoreIndex() {}

  /**
   * Writes {@code index.html} into a store.
   *
   * @return the file
   */
  public static Path write(Path store) throws IOException {
    return AtomicFile.write(store.resolve("index.html"), out -> write(store, out));
  }

  /** Writes the index of a store elsewhere; its links are relative to the store. */
  public static void write(Path store, Writer out) throws IOException {
    RunList.write(store, out);
  }

  /**
   * Writes a page with the files of a directory; its links are relative to the directory.
   *
   * @param title of the page, such as the path within the store
   */
  public static void writeFiles(Path directory, String title, Writer out) throws IOException {
    FileList.write(directory, title, out);
  }
}
