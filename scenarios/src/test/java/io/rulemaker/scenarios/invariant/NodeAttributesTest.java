package io.rulemaker.scenarios.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.rules.PolicySource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which attributes and values are derived from the text of a policy. */
class NodeAttributesTest {
  private static final String CLUSTER =
      """
      node 1: n1 attributes rack=a owner=ops
      primitive db ocf:heartbeat:Dummy meta lag-attribute=lag tier=gold
      """;

  private static Map<String, Set<String>> readBy(String policy) throws CibException {
    return NodeAttributes.readBy(
        List.of(new PolicySource("p.drl", policy)),
        ClusterReader.parse(CLUSTER, "cluster", ClusterReader.Status.NONE));
  }

  @Test
  void findsAttributesReferencedByLiteralName() throws CibException {
    assertEquals(
        Map.of("rack", Set.of("a", "b"), "disk", Set.of("fast")),
        readBy(
            """
            // NodeAttribute( name == "owner" )
            NodeAttribute( name == "rack", value != "b" )
            NodeAttribute( $node : node, name in ( "disk" ), value == "fast" )
            """));
  }

  @Test
  void findsAttributeWhoseNameComesFromMetaAttribute() throws CibException {
    assertEquals(
        Map.of("lag", Set.of("9", "10", "11", "100")),
        readBy(
            """
            ResourceMeta( name == "lag-attribute", $attribute : value )
            NodeAttribute( name == $attribute, number( value ) > 10 )
            """));
  }
}
