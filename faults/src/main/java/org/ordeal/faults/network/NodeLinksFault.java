package org.ordeal.faults.network;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.DescribedFault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.Selection;
import org.ordeal.history.FaultTraits;

/** A fault on everything that some nodes say and hear, whoever they talk to. */
abstract class NodeLinksFault extends DescribedFault {

  NodeLinksFault(String name, String description, FaultTraits traits, Attribute... attributes) {
    super(name, description, traits, attributes);
  }

  /** The effect for these attributes. */
  abstract Effect effect(Map<String, Object> attributes);

  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.NETWORK);
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    InjectionRequest resolved = resolve(environment, request);
    List<String> everybody =
        Selection.members(environment).stream().map(PlannedNode::name).toList();
    return LinkInjection.onWays(
        environment,
        resolved,
        effect(resolved.attributes()),
        DirectedLink.between(resolved.nodes(), everybody));
  }
}
