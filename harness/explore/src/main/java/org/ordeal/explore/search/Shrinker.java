package org.ordeal.explore.search;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.recovery.Recoverer;
import org.ordeal.explore.search.Image.MissingWrite;

/**
 * Gives lost writes back to an image for as long as it shows its anomaly: all, those of one kind,
 * then halves down to single ones, as in delta debugging (Zeller and Hildebrandt, 2002). For one
 * use.
 */
final class Shrinker {

  /**
   * The smallest image that was found.
   *
   * @param complete whether it needs each of its losses
   */
  record Shrunk(Image image, ImageAnomaly anomaly, boolean complete) {}

  private final Recoverer recoverer;
  private final BooleanSupplier inTime;
  private Image image;
  private ImageAnomaly anomaly;
  private boolean complete = true;

  Shrinker(Recoverer recoverer, BooleanSupplier inTime, Image image, ImageAnomaly anomaly) {
    this.recoverer = recoverer;
    this.inTime = inTime;
    this.image = image.expanded();
    this.anomaly = anomaly;
  }

  Shrunk shrink() throws IOException, InterruptedException {
    giveBack(image.losses());
    // A journal loses all commits after a lost one: find the latest that has to be lost.
    for (int size = commits().size(); size > 0; size /= 2) {
      List<MissingWrite> before;
      do {
        before = commits();
        givePartBack(before.subList(0, Math.min(size, before.size())));
      } while (commits().size() < before.size());
    }
    for (String kind : image.losses().stream().map(MissingWrite::kind).distinct().toList()) {
      givePartBack(image.losses().stream().filter(l -> l.kind().equals(kind)).toList());
    }
    for (int size = image.losses().size(); size > 1; ) {
      List<MissingWrite> losses = image.losses();
      size = (Math.min(size, losses.size()) + 1) / 2;
      for (int from = 0; from < losses.size(); from += size) {
        givePartBack(losses.subList(from, Math.min(losses.size(), from + size)));
      }
    }
    return new Shrunk(image, anomaly, complete);
  }

  private List<MissingWrite> commits() {
    return image.losses().stream().filter(MissingWrite::metadata).toList();
  }

  /** The image without any loss was tried first. */
  private void givePartBack(List<MissingWrite> losses) throws IOException, InterruptedException {
    if (!losses.containsAll(image.losses())) {
      giveBack(losses);
    }
  }

  private void giveBack(List<MissingWrite> losses) throws IOException, InterruptedException {
    List<MissingWrite> rest = new ArrayList<>(image.losses());
    if (!rest.removeAll(losses)) {
      return;
    }
    if (!inTime.getAsBoolean()) {
      complete = false;
      return;
    }
    Image smaller = image.with(rest);
    Optional<ImageAnomaly> shown = recoverer.recover(smaller, smaller.moment()).like(anomaly);
    if (shown.isPresent()) {
      image = smaller;
      anomaly = shown.get();
    }
  }
}
