package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.simulate.AttributeAgent;
import io.rulemaker.analysis.simulate.ConnectivityAgent;
import io.rulemaker.cib.Element;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The resource agents whose parameters the validation or the failure analysis relates to the rest
 * of the cluster. Only its own agent understands the parameters of any other resource.
 */
@NullMarked
public final class InterpretedAgents {
  private static final Set<String> SHARED_OBJECTS = Set.of("Filesystem", "IPaddr", "IPaddr2");

  private InterpretedAgents() {}

  public static boolean includes(Element primitive) {
    String type = primitive.get("type", "");
    return SHARED_OBJECTS.contains(type)
        || AttributeAgent.isKnown(type)
        || ConnectivityAgent.isKnown(type);
  }
}
