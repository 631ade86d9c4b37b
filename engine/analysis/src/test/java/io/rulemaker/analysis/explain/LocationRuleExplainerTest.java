package io.rulemaker.analysis.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that location rules are explained with the input that the scheduler gave them. */
class LocationRuleExplainerTest {
  /**
   * Explains the placement of a group member on a node in zone a. The group specifies zone a, and
   * the member zone b.
   */
  private static LocationRuleExplainer explainer(String target, String operation)
      throws CibException {
    String cib =
        """
        <cib validate-with='pacemaker-3.9'><configuration><crm_config/>
          <nodes><node id='1' uname='n1'><instance_attributes id='na'>
            <nvpair id='na1' name='zone' value='a'/></instance_attributes></node></nodes>
          <resources><group id='site'>
            <meta_attributes id='gm'><nvpair id='gm1' name='home' value='a'/></meta_attributes>
            <primitive id='web' class='ocf' provider='test' type='Dummy'>
              <meta_attributes id='pm'><nvpair id='pm1' name='home' value='b'/></meta_attributes>
            </primitive></group></resources>
          <constraints><rsc_location id='l' %s><rule id='r' score='100'>
            <expression id='e' attribute='zone' operation='%s' value='home' value-source='meta'/>
          </rule></rsc_location></constraints>
          <tags><tag id='all'><obj_ref id='site'/></tag></tags>
        </configuration><status/></cib>
        """
            .formatted(target, operation);
    ClusterSnapshot snapshot = new ClusterSnapshot(CibReader.parse(cib, "test"), 0);
    Cluster cluster = new Scheduler(PolicySet.builtIn()).observe(snapshot);
    return new LocationRuleExplainer(cluster, cluster.resource("web"), cluster.nodes.named("n1"));
  }

  @Test
  void evaluatesRuleForResourceThatConstraintNames() throws CibException {
    assertEquals(
        List.of("'zone eq home' is true (zone is 'a' on n1)"),
        explainer("rsc='site'", "eq").decidingConditions("l"));
  }

  @Test
  void listsUnmatchedRulesOfTagsAndPatterns() throws CibException {
    for (String target : List.of("rsc='all'", "rsc-pattern='^si'")) {
      assertEquals(
          List.of("'l' does not apply to n1 because 'zone ne home' is false (zone is 'a' on n1)"),
          explainer(target, "ne").unmatchedRules());
    }
  }

  @Test
  void namesOnlyTheRulesThatDecideTheScore() throws CibException {
    String cib =
        """
        <cib><configuration><crm_config/>
          <nodes><node id='1' uname='n1'/><node id='2' uname='n2'><instance_attributes id='a'>
            <nvpair id='a1' name='uplink' value='1'/></instance_attributes></node></nodes>
          <resources><primitive id='web' class='ocf' provider='test' type='Dummy'/></resources>
          <constraints><rsc_location id='l' rsc='web'>
            <rule id='r1' score='100'>
              <expression id='e1' attribute='slow' operation='not_defined'/></rule>
            <rule id='r2' score='-INFINITY'>
              <expression id='e2' attribute='uplink' operation='not_defined'/></rule>
          </rsc_location></constraints>
        </configuration><status/></cib>
        """;
    ClusterSnapshot snapshot = new ClusterSnapshot(CibReader.parse(cib, "test"), 0);
    Cluster cluster = new Scheduler(PolicySet.builtIn()).observe(snapshot);
    assertEquals(
        List.of(
            List.of("'not_defined uplink' is true (uplink is not set on n1)"),
            List.of("'not_defined slow' is true (slow is not set on n2)")),
        cluster.nodes.stream()
            .map(node -> new LocationRuleExplainer(cluster, cluster.resource("web"), node))
            .map(explainer -> explainer.decidingConditions("l"))
            .toList());
  }
}
