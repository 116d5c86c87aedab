package org.ordeal.cluster.systems;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.faults.GroupCommands;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.disk.StoreLayout;

/** A system that differs from another system only in the methods that it overrides. */
public interface ForwardingSystem extends SystemUnderTest {
  /** Returns the other system. */
  SystemUnderTest system();

  @Override
  default String name() {
    return system().name();
  }

  @Override
  default String release() {
    return system().release();
  }

  @Override
  default String digest() {
    return system().digest();
  }

  @Override
  default Optional<String> refusal(ClusterSpec spec) {
    return system().refusal(spec);
  }

  @Override
  default boolean lacksSwitch(Map.Entry<String, String> property) {
    return system().lacksSwitch(property);
  }

  @Override
  default Map<String, String> settings(ClusterSpec spec) {
    return system().settings(spec);
  }

  @Override
  default Map<String, String> settings(ClusterSpec spec, PlannedNode node) {
    return system().settings(spec, node);
  }

  @Override
  default StoreLayout layout() {
    return system().layout();
  }

  @Override
  default Optional<GroupCommands> commands(
      ClusterSpec spec, BiFunction<PlannedNode, Port, InetSocketAddress> addresses) {
    return system().commands(spec, addresses);
  }
}
