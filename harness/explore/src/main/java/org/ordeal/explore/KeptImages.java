package org.ordeal.explore;

import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.check.Moment;
import org.ordeal.explore.recovery.BrokerProcess;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;

/** A cluster whose broker starts on the images that one exploration has kept. For one thread. */
final class KeptImages implements AutoCloseable {

  /** The file beside a kept store that places its crash in the load. */
  static final String MOMENT = "crash.json";

  private final ExplorationFixture fixture;
  private final BrokerProcess process;

  KeptImages(ExplorationFixture fixture, BrokerProcess process) {
    this.fixture = fixture;
    this.process = process;
  }

  /** Starts the broker on a copy of an image, and returns the outcome. */
  ImageResult recover(Path image) throws IOException, InterruptedException {
    return process.recover(
        to -> FileTree.copy(image.resolve("store"), to, LinkOption.NOFOLLOW_LINKS),
        Documents.read(image.resolve(MOMENT), Moment.class));
  }

  @Override
  public void close() throws IOException {
    fixture.close();
  }
}
