package org.ordeal.conformance;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireConnection.Incoming;

/**
 * Result of one step: what the server did.
 *
 * @param outcome what happened
 * @param answer the received command; null if there is none
 */
record Observation(Reaction outcome, @Nullable WireCommand answer) {

  /** Reaction of a server to a request. */
  enum Reaction {
    /** The server answered, or sent the request that was awaited. */
    ANSWERED,
    /** The server closed the connection. */
    CLOSED,
    /** Its answer is awaited by a later step. */
    BEGUN,
    /** The server answered a later request on the same connection, but not this request. */
    IGNORED,
    /** Nothing came in time. */
    SILENT
  }

  static Observation of(Incoming arrival) {
    return new Observation(
        arrival.command().isPresent()
            ? Reaction.ANSWERED
            : arrival.closed() ? Reaction.CLOSED : Reaction.SILENT,
        arrival.command().orElse(null));
  }

  /** Returns the received command. */
  Optional<WireCommand> command() {
    return Optional.ofNullable(answer);
  }
}
