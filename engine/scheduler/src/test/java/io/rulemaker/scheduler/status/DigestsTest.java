package io.rulemaker.scheduler.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.DigestText;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.DigestedParameters;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.place.ScoreListener;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the detection of definition changes by digest (AC-24 to AC-27). */
class DigestsTest {
  private static final String NONE = "f2317cad3d54cec5d7d7aa7d0bf35cf8";

  private final Observed observed = Observed.cluster("n1");

  private static String digest(String... namesAndValues) {
    TreeMap<String, String> parameters = new TreeMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      parameters.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return DigestText.digest(parameters);
  }

  private Element running(String... parameters) {
    Element resource = observed.primitive("a");
    if (parameters.length > 0) {
      Element set = resource.add(new Element("instance_attributes").set("id", "params"));
      for (int i = 0; i < parameters.length; i += 2) {
        set.add(
            new Element("nvpair")
                .set("id", "params-" + i)
                .set("name", parameters[i])
                .set("value", parameters[i + 1]));
      }
    }
    return observed.record("n1", "a", "start", 0, 0).set("op-digest", NONE);
  }

  private Cluster checked() {
    Cluster cluster = observed.read();
    ConfigurationChanges.check(cluster);
    return cluster;
  }

  @Test
  void sortsAndEscapesDigestText() {
    assertEquals(NONE, digest());
    assertEquals(
        " <parameters B=\"1\" a=\"&lt;&amp;&gt;&quot;'\"/>\n",
        DigestText.element(new TreeMap<>(Map.of("a", "<&>\"'", "B", "1"))));
  }

  @Test
  void requestsNoActionForUnchangedDefinition() {
    running();
    assertEquals(0, checked().actions.size());
  }

  @Test
  void restartsChangedResourceOnRemoteNodeWhoseConnectionIsStarting() {
    observed.primitive("x1").set("provider", "pacemaker").set("type", "remote");
    observed.state("x1").set("remote_node", "true");
    Observed.meta(observed.primitive("a"), "resource-stickiness", "INFINITY");
    Element start = observed.record("x1", "a", "start", 0, 0).set("op-digest", NONE);
    assertFalse(summary().contains("Restart"), summary());

    start.set("op-digest", digest("ip", "10.0.0.1"));
    assertTrue(summary().contains("Restart a ( x1 ) due to resource definition change"), summary());
  }

  private String summary() {
    Decision decision =
        new Scheduler(PolicySet.builtIn())
            .decide(observed.read(), ScoreListener.NONE, synapse -> {});
    return String.join("\n", decision.summary().lines()).replaceAll(" +", " ");
  }

  @Test
  void restartsWhenParametersChange() {
    running("ip", "10.0.0.1");
    Action start = Observed.action(checked(), "a_start_0");
    assertTrue(start.required());
    assertEquals("resource definition change", start.reason());
  }

  @Test
  void restartsWhenDigestIsMissing() {
    running().set("op-digest", null);
    assertTrue(Observed.action(checked(), "a_start_0").required());
  }

  @Test
  void reloadsWhenReloadableParametersChange() {
    running("ip", "10.0.0.1").set("op-restart-digest", NONE).set("op-force-restart", " state ");
    Cluster cluster = checked();
    assertTrue(Observed.action(cluster, "a_reload-agent_0").required());
  }

  @Test
  void restartsWhenOnlyPrivateParametersChange() {
    running("passwd", "secret").set("op-secure-params", " passwd ").set("op-secure-digest", NONE);
    Action start = Observed.action(checked(), "a_start_0");
    assertNotNull(start);
    assertTrue(start.required());
  }

  @Test
  void comparesOnlySecureDigestOfRedactedEntry() {
    running("passwd", "******")
        .set("op-digest", null)
        .set("op-secure-params", " passwd ")
        .set("op-secure-digest", NONE);
    assertEquals(0, checked().actions.size());
  }

  @Test
  void reissuesRecurringOperationWhenTimeoutChanges() {
    Element a = observed.primitive("a");
    Observed.operation(a, "monitor", "10s", null);
    observed.record("n1", "a", "start", 0, 0).set("op-digest", NONE);
    observed
        .record("n1", "a", "monitor", 10_000, 0)
        .set("op-digest", digest("CRM_meta_timeout", "20000"));
    Cluster same = checked();
    assertFalse(Observed.action(same, "a_monitor_10000").reissued());
    a.child("operations").child("op").set("timeout", "30s");
    assertTrue(Observed.action(checked(), "a_monitor_10000").reissued());
  }

  @Test
  void cancelsRemovedRecurringOperationUnlessCancellationIsDisabled() {
    running();
    observed.record("n1", "a", "monitor", 10_000, 0);
    Action cancel = Observed.action(checked(), "a_monitor_10000");
    assertEquals(Task.CANCEL, cancel.task());
    assertEquals("2", cancel.meta.get("call-id"));
    observed.option("cancel-removed-actions", "false");
    assertEquals(Task.MONITOR, Observed.action(checked(), "a_monitor_10000").task());
  }

  @Test
  void stopsAndDeletesResourceWhenAgentChanges() {
    running();
    observed.history("n1", "a").set("type", "Other");
    Cluster cluster = checked();
    assertTrue(Observed.action(cluster, "a_stop_0").required());
    assertTrue(Observed.action(cluster, "a_delete_0").required());
    assertTrue(cluster.resource("a").seen.startPending());
  }

  @Test
  void deletesRemovedResourceFromExecutor() {
    observed.record("n1", "old", "start", 0, 0);
    assertTrue(Observed.action(checked(), "old_delete_0").required());
  }

  @Test
  void comparesFeatureSetVersionsNumerically() {
    assertTrue(DigestedParameters.usesOldSecureDigest("3.9.0"));
    assertTrue(DigestedParameters.usesOldSecureDigest(null));
    assertFalse(DigestedParameters.usesOldSecureDigest("3.16.0"));
    assertFalse(DigestedParameters.usesOldSecureDigest("4"));
  }
}
