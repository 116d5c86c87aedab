package org.ordeal.detection;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.systems.ForwardingSystem;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.faults.PlannedNode;

/**
 * The reference broker with some classes replaced.
 *
 * @param system the broker without the bug
 * @param classes what is put before its own classes
 */
record MutantSystem(String name, String digest, SystemUnderTest system, Path classes)
    implements ForwardingSystem {

  /** File in the directory of a node: how often its wrong code ran, as a number of 8 bytes. */
  private static final String COUNTER = "mutant.reached";

  /** Returns how often the wrong code ran, on all nodes that have their files below a directory. */
  static long reached(Path directory) {
    long sum = 0;
    try (Stream<Path> counters = Files.find(directory, 6, (file, _) -> file.endsWith(COUNTER))) {
      for (Path counter : counters.toList()) {
        sum +=
            ByteBuffer.wrap(Files.readAllBytes(counter)).order(ByteOrder.nativeOrder()).getLong();
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return sum;
  }

  @Override
  public List<Port> ports(ClusterSpec spec, PlannedNode node) {
    return system.ports(spec, node);
  }

  @Override
  public NodeProgram program(ClusterSpec spec, PlannedNode node, Addresses addresses) {
    NodeProgram program = system.program(spec, node, addresses);

    List<String> flags = new ArrayList<>(program.jvmFlags());
    flags.add("-Dordeal.mutant.counter=" + addresses.directory(node).resolve(COUNTER));
    return new NodeProgram(
        program.mainClass(),
        Stream.concat(Stream.of(classes), ReferenceProvider.classPath().stream()).toList(),
        flags,
        program.arguments(),
        program.environment(),
        program.files(),
        null); // The broker's AOT cache has the classes that a mutant replaces.
  }
}
