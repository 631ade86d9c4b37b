package io.rulemaker.harness.bench;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Generates a cluster in which only executors run resources. There is one resource per executor,
 * monitored every 10 s.
 *
 * @param executors the number of executors
 * @param places the number of executors on which each resource may run and is probed; 0 for all
 */
record ExecutorCluster(int executors, int places) {
  private static final String MONITOR_INTERVAL_MS = "10000";

  /** Returns the name of the executor with the given 0-based index. */
  static String name(int number) {
    return String.format(Locale.ROOT, "x%04d", number);
  }

  /** Returns a CIB with unconstrained resources and no executors. */
  static Element plain(int resources) {
    return new ExecutorCluster(resources, 0).cib("");
  }

  /** Returns the initial CIB, in which no executor has a node entry yet. */
  Element cib() {
    return cib(constraints());
  }

  private Element cib(String constraints) {
    StringBuilder resources = new StringBuilder();
    for (int i = 0; i < executors; i++) {
      resources.append(
          """
          <primitive id="r%1$d" class="ocf" provider="bench" type="Dummy"><operations>
          <op id="r%1$d-m" name="monitor" interval="10s"/></operations></primitive>
          """
              .formatted(i));
    }
    String text =
        """
        <cib validate-with="pacemaker-4.0" epoch="1"><configuration><crm_config>
        <cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/>
        </cluster_property_set></crm_config><nodes/><resources>%s</resources>
        <constraints>%s</constraints></configuration></cib>
        """
            .formatted(resources, constraints);
    try {
      Element cib = CibReader.parse(text, "the benchmark");
      SchemaUpgrade.upgrade(cib, notice -> {});
      return cib;
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
  }

  private String constraints() {
    if (places == 0) {
      return """
        <rsc_location id="only" rsc-pattern="^r"><rule id="only-r" score="-INFINITY">
        <expression id="e" attribute="#kind" operation="ne" value="remote"/></rule></rsc_location>
        """;
    }
    // Constraints are ignored until their executor has joined. Without this rule, which matches no
    // node, a resource would until then be probed on all other executors.
    StringBuilder constraints =
        new StringBuilder(
            """
        <rsc_location id="only" rsc-pattern="^r" resource-discovery="exclusive">
        <rule id="only-r" score="0"><expression id="e" attribute="#uname" operation="not_defined"/>
        </rule></rsc_location>
        """);
    for (int i = 0; i < executors; i++) {
      for (int place = 0; place < places; place++) {
        // Spread each resource's allowed nodes, so that the benchmark does not kill all of them.
        int node = (i + place * (executors / places)) % executors;
        constraints.append(
            """
            <rsc_location id="at-%1$d-%2$d" rsc="r%1$d" node="%3$s" score="%4$d"
             resource-discovery="exclusive"/>
            """
                .formatted(i, place, name(node), 100 * (places - place)));
      }
    }
    return constraints.toString();
  }

  /**
   * Returns the number of resources that are started and monitored on nodes other than the excluded
   * ones.
   */
  static int monitored(Element cib, Collection<String> excludedNodes) {
    Set<String> found = new HashSet<>();
    for (Element state : cib.child("status").children("node_state")) {
      if (!excludedNodes.contains(state.get("uname"))) {
        state.descendants("lrm_resource").stream()
            .filter(ExecutorCluster::isMonitored)
            .forEach(history -> found.add(history.id()));
      }
    }
    return found.size();
  }

  private static boolean isMonitored(Element history) {
    boolean started = false;
    boolean monitored = false;
    for (Element entry : history.children("lrm_rsc_op")) {
      boolean succeeded = "0".equals(entry.get("rc-code"));
      started |= succeeded && "start".equals(entry.get("operation"));
      monitored |= succeeded && MONITOR_INTERVAL_MS.equals(entry.get("interval"));
    }
    // Also require a start, because the history of a stopped resource keeps its last monitor.
    return started && monitored && history.id().startsWith("r");
  }
}
