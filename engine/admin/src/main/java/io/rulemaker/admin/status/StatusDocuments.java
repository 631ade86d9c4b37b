package io.rulemaker.admin.status;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.analysis.report.InstanceCounts;
import io.rulemaker.analysis.report.StatusXml;
import io.rulemaker.analysis.report.Uncertainty;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.place.LocationBan;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Renders the status of the running cluster as JSON, and as XML in the format of crm_mon. */
public final class StatusDocuments {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private StatusDocuments() {}

  static ObjectNode json(Reply.State state, Cluster cluster, Uncertainty unknown) {
    ObjectNode json = MAPPER.createObjectNode();
    json.put("cluster", cluster.options().clusterName)
        .put("node", state.node())
        .put("leader", state.leader())
        .put("term", state.term())
        .put("quorate", state.quorate())
        .put("settled", state.settled())
        .put("stale", unknown.stale())
        .put("version", CibVersion.of(state.cib()).toString())
        .put("lastChange", state.cib().get("cib-last-written"))
        .put("lastChangeBy", state.cib().get("update-client"));
    state.members().forEach(json.putArray("members")::add);
    json.put("maintenanceMode", cluster.options().maintenanceMode);
    json.put("fencingEnabled", cluster.options().fencingEnabled);
    ArrayNode warnings = json.putArray("warnings");
    for (SafetyWarning warning : SafetyWarning.of(state, cluster)) {
      warnings
          .addObject()
          .put("kind", warning.kind().id())
          .put("node", warning.node())
          .put("message", warning.message());
    }
    ObjectNode status = StatusJson.of(cluster, unknown);
    json.set("instances", status.get("instances"));
    json.set("nodes", status.get("nodes"));
    json.set("resources", status.get("resources"));
    json.set("tickets", MAPPER.valueToTree(TicketState.of(cluster)));
    ArrayNode failures = json.putArray("failures");
    for (Element failure : StatusXml.failures(cluster).children()) {
      failure.forEachAttribute(failures.addObject()::put);
    }
    json.set("fencings", MAPPER.valueToTree(state.fencings()));
    PolicyRecord policies = PolicyRecord.of(state.cib());
    json.put("undecided", policies.undecided());
    json.set("disabledPolicies", MAPPER.valueToTree(policies.disabled()));
    json.set("policiesUnusableBy", MAPPER.valueToTree(policies.unusableBy()));
    state.notes().forEach(json.putArray("notes")::add);
    json.set("voting", MAPPER.valueToTree(state.voting()));
    json.set("links", LinkStatus.of(state).document());
    ResilienceSummary survival = Survival.summary(state);
    if (survival != null) {
      json.putObject("survival")
          .put("version", survival.version())
          .put("simulatedFailures", survival.simulatedFailures())
          .put("unsurvivedFailures", survival.unsurvivedFailures())
          .set("verdict", MAPPER.valueToTree(survival.verdict()));
    }
    return json;
  }

  public static Element xml(Reply.State state, Cluster cluster) {
    Element root = new Element("pacemaker-result").set("request", "rulemaker status");
    root.add(summary(state, cluster));
    root.add(StatusXml.nodes(cluster));
    root.add(StatusXml.resources(cluster));
    root.add(StatusXml.attributes(cluster));
    root.add(StatusXml.failures(cluster));
    root.add(fencings(state.fencings()));
    root.add(bans(cluster));
    if (!state.links().isEmpty()) {
      root.add(LinkStatus.of(state).xml());
    }
    root.add(new Element("status").set("code", "0").set("message", "OK"));
    return root;
  }

  private static Element summary(Reply.State state, Cluster cluster) {
    Element summary = new Element("summary");
    summary.add(new Element("stack")).set("type", "rulemaker");
    summary
        .add(new Element("current_dc"))
        .set("present", Boolean.toString(state.leader() != null))
        .set("name", state.leader())
        .set("id", cluster.dc() == null ? null : cluster.dc().id)
        .set("with_quorum", Boolean.toString(state.quorate()));
    summary.add(new Element("last_update")).set("time", Instant.now().toString());
    summary
        .add(new Element("last_change"))
        .set("time", state.cib().get("cib-last-written"))
        .set("user", state.cib().get("update-user"))
        .set("client", state.cib().get("update-client"))
        .set("origin", state.cib().get("update-origin"));
    InstanceCounts counts = InstanceCounts.of(cluster);
    summary
        .add(new Element("nodes_configured"))
        .set("number", Integer.toString(cluster.nodes.size()));
    summary
        .add(new Element("resources_configured"))
        .set("number", Integer.toString(counts.total()))
        .set("disabled", Integer.toString(counts.disabled()))
        .set("blocked", Integer.toString(counts.blocked()));
    summary
        .add(new Element("cluster_options"))
        .set("stonith-enabled", Boolean.toString(cluster.options().fencingEnabled))
        .set("symmetric-cluster", Boolean.toString(cluster.options().symmetric))
        .set("no-quorum-policy", cluster.noQuorumPolicy().name().toLowerCase(Locale.ROOT))
        .set("maintenance-mode", Boolean.toString(cluster.options().maintenanceMode))
        .set("stop-all-resources", Boolean.toString(cluster.options().stopAllResources));
    return summary;
  }

  /**
   * Returns the {@code bans} element. DRBD's fence handlers read it to check whether their own node
   * is already banned.
   */
  private static Element bans(Cluster cluster) {
    Element bans = new Element("bans");
    for (LocationBan ban : LocationBan.of(cluster)) {
      bans.add(new Element("ban"))
          .set("id", ban.constraint())
          .set("resource", ban.resource())
          .set("node", ban.node())
          .set("weight", Integer.toString(ban.score()))
          .set("promoted-only", Boolean.toString(ban.promotedOnly()));
    }
    return bans;
  }

  /** Returns the {@code fence_history} element. */
  public static Element fencings(List<Reply.Fencing> fencings) {
    Element history = new Element("fence_history").set("status", "0");
    for (Reply.Fencing fencing : fencings) {
      history
          .add(new Element("fence_event"))
          .set("target", fencing.target())
          .set("action", fencing.action())
          .set("origin", fencing.origin())
          .set("status", status(fencing.outcome()))
          .set("exit-reason", fencing.detail())
          .set("completed", Instant.ofEpochMilli(fencing.atMs()).toString());
    }
    return history;
  }

  private static String status(String outcome) {
    return switch (outcome) {
      case "pending", "failed" -> outcome;
      default -> "success";
    };
  }
}
