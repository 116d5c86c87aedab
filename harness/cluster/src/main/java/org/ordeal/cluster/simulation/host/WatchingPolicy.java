package org.ordeal.cluster.simulation.host;

import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.ordeal.simulation.load.LoadPolicy;

/**
 * Loads a build as {@link RocketmqPolicy#BUILD} does, with {@link CodeProbes} in some classes.
 *
 * @param classes their internal names
 */
public record WatchingPolicy(Set<String> classes) implements LoadPolicy {

  public WatchingPolicy {
    classes = Set.copyOf(classes);
  }

  @Override
  public boolean isolates(String type) {
    return RocketmqPolicy.BUILD.isolates(type);
  }

  @Override
  public boolean delegates(String type) {
    return RocketmqPolicy.BUILD.delegates(type);
  }

  @Override
  public boolean runsOnce(String type, String method) {
    return RocketmqPolicy.BUILD.runsOnce(type, method);
  }

  @Override
  public void adapt(ClassNode type) {
    RocketmqPolicy.BUILD.adapt(type);
    // The compiler's table for a switch has the line of a switch that may never run.
    if (classes.contains(type.name) && (type.access & Opcodes.ACC_SYNTHETIC) == 0) {
      CodeProbes.addTo(type);
    }
  }
}
