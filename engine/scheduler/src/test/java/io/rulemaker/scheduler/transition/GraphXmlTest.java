package io.rulemaker.scheduler.transition;

import static io.rulemaker.scheduler.order.Decided.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.order.Decided;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests that a transition graph is unchanged after it is written as XML and read back. */
class GraphXmlTest {

  @Test
  void roundTripsScheduledGraph() throws Exception {
    TransitionGraph graph =
        Decided.of(
                "<clone id='c'>" + primitive("a") + "</clone>" + primitive("b"),
                "<rsc_order id='o' first='c' then='b'/>",
                "b")
            .decision()
            .graph();
    assertEquals(graph, read(GraphXml.text(graph)));
  }

  @Test
  void roundTripsNodeListsAndParameterNamesStartingWithDigit() throws Exception {
    ActionHead head =
        new ActionHead(7, ActionHead.Kind.PSEUDO, "stop", "r_stop_0", "r:1_stop_0", "n", "1", "m");
    GraphAction action =
        new GraphAction(
            head,
            new GraphAction.Instance("r", "r:1", "ocf", "pacemaker", "Dummy"),
            new TreeMap<>(Map.of("2nd", "digits", "ip", "10.0.0.1")),
            new TreeMap<>(Map.of("timeout", "20000")),
            1_700_000_000L,
            List.of("1", "2"),
            Map.of("r1", true));
    TransitionGraph graph =
        new TransitionGraph(
            new TransitionGraph.Options("60s", "60s", false, "0", 2, 1_700_000_100L),
            List.of(new TransitionGraph.Synapse(1_000_000, action, List.of(head))));
    assertEquals(graph, read(GraphXml.text(graph)));
  }

  private static TransitionGraph read(String text) throws Exception {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    Element root = CibReader.read(new ByteArrayInputStream(bytes), "graph", "transition_graph");
    return GraphXml.read(root);
  }
}
