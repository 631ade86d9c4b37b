package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.List;

/** The configurations between which a {@link SoakRun} alternates. */
final class SoakConfiguration {
  /** How long the executor waits for a leader: longer than the loss detection time when idle. */
  static final long EXECUTOR_TIMEOUT_MS = 2 * LossDetection.MAX_MS;

  private static final String PERMANENT =
      """
      property stonith-enabled=true start-failure-is-fatal=false cluster-recheck-interval=2h
      rsc_defaults resource-stickiness=100
      primitive fencing stonith:fence_sim op monitor interval=4min
      primitive web ocf:sim:Dummy op monitor interval=2min
      primitive db ocf:sim:Stateful op monitor interval=3min op monitor interval=2min role=Promoted
      clone db-clone db meta promotable=true notify=true
      """;

  private static final String TEMPORARY =
      """
      primitive vm-%1$d ocf:sim:Dummy meta allow-migrate=true op monitor interval=10s
      primitive first-%1$d ocf:sim:Dummy op monitor interval=10s
      primitive second-%1$d ocf:sim:Dummy meta failure-timeout=30s op monitor interval=10s
      group group-%1$d first-%1$d second-%1$d
      primitive cache-%1$d ocf:sim:Dummy op monitor interval=10s
      clone clone-%1$d cache-%1$d
      primitive replica-%1$d ocf:sim:Stateful op monitor interval=10s op monitor interval=11s role=Promoted
      clone replicas-%1$d replica-%1$d meta promotable=true
      order order-%1$d Mandatory: clone-%1$d group-%1$d
      """;

  private SoakConfiguration() {}

  /** Returns the CIB with which the members start. */
  static Element initial(List<String> members) {
    Element cib = SmallClusters.cib(1, members, true);
    Element configuration = cib.child("configuration");
    configuration.replaceWith(reset(configuration, LossDetection.DEFAULT, ""));
    return cib;
  }

  /** Returns a configuration with resources whose names are new in each round. */
  static Element forRound(Element current, int round) {
    return reset(current, LossDetection.DEFAULT, TEMPORARY.formatted(round));
  }

  /** Returns the permanent resources, with a loss detection time that makes heartbeats rare. */
  static Element idle(Element current) {
    return reset(current, new LossDetection(LossDetection.MAX_MS), "");
  }

  /** Undoes the operator's changes, but keeps the entries that the cluster has added. */
  private static Element reset(Element current, LossDetection timeout, String more) {
    Element configuration = current.copy();
    configuration.child("resources").removeChildren(any -> true);
    configuration.getOrCreateChild("constraints").removeChildren(any -> true);
    for (Element properties : configuration.childrenOf("crm_config")) {
      properties.removeChildren(pair -> pair.get("name", "").startsWith(RunQueries.MARKER_PREFIX));
    }
    try {
      String property = "property " + LossDetection.PROPERTY + "=" + timeout + "\n";
      new CrmshLoader(configuration, true).load(property + PERMANENT + more);
    } catch (EditException e) {
      throw new IllegalStateException(e);
    }
    return configuration;
  }
}
