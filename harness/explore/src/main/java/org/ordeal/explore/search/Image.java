package org.ordeal.explore.search;

import java.util.List;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.check.Moment;
import org.ordeal.explore.recovery.Recoverer.StoreFiles;
import org.ordeal.explore.results.FailureGroup.Story;
import org.ordeal.faults.disk.FileClass;
import org.ordeal.history.anomaly.ImageEvidence;

/** A store that a power loss could leave. Immutable. */
public interface Image extends StoreFiles {

  /**
   * A write that the image lacks, with all that depend on it.
   *
   * @param write its number among the unsynced writes
   * @param files the class of its file
   */
  record MissingWrite(int write, boolean torn, boolean metadata, FileClass files) {

    /** Returns the name that equal causes share, such as {@code page:queue}. */
    String kind() {
      return (metadata ? "metadata:" : "page:") + files.label();
    }

    /** Returns its kind as a noun phrase, such as {@code a page of a queue}. */
    String describe() {
      return (metadata ? "the name or size of " : "a page of ") + Recording.describe(files);
    }
  }

  Moment moment();

  List<MissingWrite> losses();

  /** Returns the distinct kinds of its losses, sorted. */
  default List<String> kinds() {
    return losses().stream().map(MissingWrite::kind).distinct().sorted().toList();
  }

  /** Returns its differences from the store before the crash. */
  ImageEvidence evidence();

  /** Returns the same store, with the writes that depend on its losses as losses of their own. */
  Image expanded();

  /** Returns the image of the same crash that has only some of these losses. */
  Image with(List<MissingWrite> losses);

  /** Tells how the crash led to an anomaly. */
  Story story(ImageAnomaly anomaly);
}
