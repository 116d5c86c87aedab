package org.ordeal.cluster;

import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.Set;
import org.ordeal.history.NodeKind;

/**
 * One port that a node listens on.
 *
 * @param name what it is for, such as {@code listen}, {@code vip}, {@code raft}, {@code ha}
 * @param number the number it would have on a machine of its own
 * @param protocol what is spoken there
 * @param dialledBy which kinds of nodes dial it
 * @param binding what the software does with the address and the number that it is told
 */
public record Port(
    String name, int number, Protocol protocol, Set<NodeKind> dialledBy, Binding binding) {

  public Port {
    dialledBy = Set.copyOf(dialledBy);
  }

  /** The way in which a server binds a port, which matters on a machine that nodes share. */
  public enum Binding {
    /**
     * It listens at the address that it is told, and nowhere else: any node can have any number.
     */
    ADDRESS,
    /**
     * It listens at the given address, but a second port derives its number from this port and
     * listens on every address, so the number must be unique on the machine.
     */
    NUMBER,
    /** It listens on every address of the machine whatever it is told. */
    WILDCARD
  }

  /** Returns whether it listens on every address, so that no proxy can have the same number. */
  public boolean wildcard() {
    return binding == Binding.WILDCARD;
  }

  /** Protocol of a port, which decides how it can be probed. */
  public enum Protocol {
    /** RocketMQ's remoting protocol. */
    REMOTING,
    /** SOFABolt, which JRaft speaks. */
    BOLT,
    /** gRPC, which is HTTP/2. */
    GRPC,

    /** A protocol without a harmless request, such as the master's stream to its slaves. */
    OPAQUE
  }

  /** Returns this port, dialled by these kinds of nodes too. */
  public Port alsoFor(Collection<NodeKind> kinds) {
    return new Port(name, number, protocol, Sets.union(dialledBy, Set.copyOf(kinds)), binding);
  }
}
