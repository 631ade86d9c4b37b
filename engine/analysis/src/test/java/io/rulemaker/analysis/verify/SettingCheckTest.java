package io.rulemaker.analysis.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.scheduler.model.Problem;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a setting without an effect is reported, whichever schema the CIB names. */
class SettingCheckTest {
  private static final String BASE =
      """
      node 1: n1
      node 2: n2
      property stonith-enabled=false
      primitive a Dummy op monitor interval=10
      primitive b Dummy op monitor interval=10
      primitive c Dummy op monitor interval=10
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          property remove-after-stop=true | ERROR | 'remove-after-stop' has no effect
          property default-resource-failure-stickiness=-5 | ERROR | set migration-threshold
          property load-threshold=50% | WARNING | 'load-threshold' has no effect
          property fencing-reaction=panic | WARNING | 'fencing-reaction' has no effect
          property node-pending-timeout=1h | WARNING | 'node-pending-timeout' has no effect
          property enable-acl=maybe | ERROR | enable-acl 'maybe' is invalid
          property policy-stop-limit=half | ERROR | policy-stop-limit 'half' is invalid
          rsc_defaults restart-type=restart | ERROR | 'restart-type' has no effect
          op_defaults can_fail=true | ERROR | on-fail=ignore
          op_defaults enabled=false | WARNING | 'enabled' has no effect
          clone k a meta interleave=ture | ERROR | interleave 'ture' is invalid
          rsc_defaults master-max=1 promoted-max=2 | WARNING | 'promoted-max' has several values
          clone k a meta promoted-max=2 | WARNING | because the clone is not promotable
          group g a meta priority=1 priority=2 | WARNING | 'priority' has several values
          group g a meta priority=1 meta priority=2 | WARNING | 'priority' has several values
          primitive x Dummy op monitor interval=9 can_fail=yes | ERROR | 'can_fail' has no effect
          primitive x Dummy op monitor interval=9 requires=quorum | ERROR | as a meta attribute
          primitive x Dummy op monitor interval=9 start-delay=soon | ERROR | 'soon' is invalid
          primitive x Dummy op monitor interval=9 op_params timeout=9 | WARNING | 'timeout' has no
          primitive x nagios:check op monitor interval=9 | ERROR | unsupported class
          primitive x stonith:fence_x pcmk_host_check=static | ERROR | use one of static-list,
          location l a role=Promoted rule 5: #uname eq n1 | WARNING | set it on each rule
          location l a resource-discovry=never 5: n1 | ERROR | did you mean resource-discovery?
          location l a rule 5: date spec moon=4 | ERROR | attribute 'moon' is not supported
          colocation l 5: a b c node-attribute=site | WARNING | 'node-attribute' has no effect
          order l a b symetrical=false | ERROR | did you mean symmetrical?
          xml <rsc_order id='l' first='a' then='b'><lifetime/></rsc_order> | ERROR | always applies
          xml <tag id='t'><obj_ref id='a'/><objref/></tag> | ERROR | did you mean obj_ref?
          alert mail /bin/true meta timeuot=5s | WARNING | did you mean timeout?
          """)
  void reportsSettingWithoutEffect(String statement, Problem.Severity severity, String text)
      throws CibException {
    for (String schema : List.of("pacemaker-3.9", SchemaUpgrade.LATEST_SCHEMA)) {
      List<Problem> found = newProblems(statement, schema);
      assertEquals(1, found.size(), found::toString);
      assertEquals(severity, found.get(0).severity());
      assertTrue(found.get(0).toString().contains(text), found::toString);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "property remove-after-stop=no default-resource-failure-stickiness=0 site_REPL_INFO=x",
        "rsc_defaults restart-type=ignore owner=sales",
        "op_defaults record-pending=true",
        "location l a role=Started rule 5: #uname eq n1",
        "colocation l 5: a b node-attribute=site",
        "group g a meta 2: rule date spec hours=9-17 priority=1 meta 1: priority=2"
      })
  void acceptsDefaultsCustomOptionsAndConditionalValues(String statement) throws CibException {
    assertEquals(List.of(), newProblems(statement, SchemaUpgrade.LATEST_SCHEMA));
  }

  private static List<Problem> newProblems(String statement, String schema) throws CibException {
    List<Problem> found = new ArrayList<>(problems(BASE + statement, schema));
    found.removeAll(problems(BASE, schema));
    return found;
  }

  private static List<Problem> problems(String text, String schema) throws CibException {
    Element cib = ClusterReader.parse(text, "test", ClusterReader.Status.NONE);
    SchemaUpgrade.upgrade(cib.set("validate-with", schema), notice -> {});
    return ConfigurationVerifier.verify(cib);
  }
}
