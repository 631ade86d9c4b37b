package io.rulemaker.cib.edit;

import static io.rulemaker.cib.edit.AgentUse.Parent.NOT_PROMOTABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.value.AgentId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AgentUseTest {
  private static List<AgentUse> uses(String resources) throws CibException {
    String text = "<configuration><resources>" + resources + "</resources></configuration>";
    return AgentUse.of(CibReader.parse(text, "test", "configuration"));
  }

  @Test
  void primitiveUsesAgentOfItsTemplate() throws CibException {
    List<AgentUse> uses =
        uses(
            """
            <template id="t" class="ocf" provider="heartbeat" type="IPaddr2">
              <instance_attributes id="ti"><nvpair id="tn" name="nic" value="e"/></instance_attributes>
            </template>
            <primitive id="p" template="t">
              <instance_attributes id="pi"><nvpair id="pn" name="ip" value="1"/></instance_attributes>
            </primitive>
            """);
    AgentId agent = AgentId.parse("ocf:heartbeat:IPaddr2");
    assertEquals(
        List.of(
            new AgentUse(
                "t", agent, true, Set.of("nic"), Map.of("nic", "e"), Set.of(), NOT_PROMOTABLE),
            new AgentUse(
                "p",
                agent,
                false,
                Set.of("ip"),
                Map.of("ip", "1", "nic", "e"),
                Set.of(),
                NOT_PROMOTABLE)),
        uses);
  }

  @Test
  void inheritsParametersFromEnclosingResources() throws CibException {
    List<AgentUse> uses =
        uses(
            """
            <clone id="c">
              <instance_attributes id="ci"><nvpair id="cn" name="x" value="1"/></instance_attributes>
              <group id="g">
                <instance_attributes id="gi"><nvpair id="gn" name="y" value="1"/></instance_attributes>
                <primitive id="p" class="lsb" type="nmb"/>
              </group>
            </clone>
            """);
    assertEquals(
        List.of(
            new AgentUse(
                "p",
                AgentId.parse("lsb:nmb"),
                false,
                Set.of(),
                Map.of("x", "1", "y", "1"),
                Set.of(),
                NOT_PROMOTABLE)),
        uses);
  }

  @Test
  void followsIdReferences() throws CibException {
    List<AgentUse> uses =
        uses(
            """
            <primitive id="a" class="stonith" type="fence_x">
              <instance_attributes id="ai"><nvpair id="an" name="ip" value="1"/></instance_attributes>
            </primitive>
            <primitive id="b" class="stonith" type="fence_x">
              <instance_attributes id-ref="ai"/>
              <instance_attributes id="bi"><nvpair id-ref="an" name="host"/></instance_attributes>
            </primitive>
            """);
    assertEquals(Set.of("ip", "host"), uses.get(1).own());
  }

  @Test
  void skipsPrimitiveWithoutAgent() throws CibException {
    assertEquals(List.of(), uses("<primitive id=\"p\" template=\"nowhere\"/>"));
  }
}
