package org.ordeal.cluster.image;

import com.google.cloud.tools.jib.api.Jib;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Images of a few text files, which run nothing. */
public final class ToyImages {

  private ToyImages() {}

  /** Returns an image with these texts by their absolute paths. */
  public static ContainerImage of(String name, Path cache, Map<String, String> texts)
      throws IOException {
    Layer layer = new Layer(cache);
    for (Map.Entry<String, String> text : texts.entrySet()) {
      layer.text(text.getKey(), text.getValue());
    }
    return new ContainerImage(
        name,
        Jib.fromScratch().addFileEntriesLayer(layer.entries()).setEntrypoint("/nothing"),
        cache);
  }
}
