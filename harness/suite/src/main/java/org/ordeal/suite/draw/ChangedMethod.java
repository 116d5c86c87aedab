package org.ordeal.suite.draw;

import java.util.List;
import java.util.Set;

/**
 * A method in which a build differs from its baseline. Overloads count as one. Immutable.
 *
 * @param owner the internal name of its class, such as {@code org/apache/rocketmq/store/CommitLog}
 * @param isNew whether the baseline has no method of this name. It could not take a fault inside
 *     the method, so such faults aim at the callers, which have changed too
 * @param guards the switches behind which its class is used
 * @param read the settings that it reads, and its guards
 * @param near the settings that only its direct callers and its callees read, or that select a
 *     callee
 * @param callers as {@code package/Class.method}: the few methods through which it is reached
 */
public record ChangedMethod(
    String owner,
    String name,
    boolean isNew,
    Set<String> guards,
    Set<String> read,
    Set<String> near,
    List<String> callers) {

  public ChangedMethod {
    guards = Set.copyOf(guards);
    read = Set.copyOf(read);
    near = Set.copyOf(near);
    callers = List.copyOf(callers);
  }

  /** Returns its name as a fault of a thread takes it, such as {@code CommitLog.recover}. */
  public String shortName() {
    return owner.replaceFirst(".*/", "") + "." + name;
  }
}
