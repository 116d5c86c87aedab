package org.ordeal.history.text;

import java.io.IOException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.databind.json.JsonMapper;

/**
 * Jackson with the defaults and limits of its version 2, which has shaped the stored formats.
 * Digests and seals rest on their bytes. The defaults of version 3 sort properties, escape other
 * characters, and accept unknown fields.
 */
public final class StableJson {
  private static final int MAX_DEPTH = 1_000;
  private static final int MAX_STRING_CHARS = 20_000_000;

  private StableJson() {}

  /** Returns a new builder of a factory of parsers and generators. */
  public static JsonFactoryBuilder factory() {
    return JsonFactory.builderWithJackson2Defaults()
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(MAX_DEPTH)
                .maxStringLength(MAX_STRING_CHARS)
                .build())
        .streamWriteConstraints(
            StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build());
  }

  /** Returns a new builder of a mapper. */
  public static JsonMapper.Builder mapper() {
    return JsonMapper.builder(factory().build()).configureForJackson2();
  }

  /**
   * Returns a failure of Jackson, which is unchecked, for callers that handle {@link IOException}.
   * A failure of the stream is returned as the stream has thrown it.
   */
  public static IOException checked(JacksonException failure) {
    return failure instanceof JacksonIOException && failure.getCause() instanceof IOException stream
        ? stream
        : new IOException(failure.getMessage(), failure);
  }
}
