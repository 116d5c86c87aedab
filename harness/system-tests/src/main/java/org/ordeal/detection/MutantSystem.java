package org.ordeal.detection;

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
  static final String COUNTER = "mutant.reached";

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
