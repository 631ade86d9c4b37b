package io.rulemaker.admin.status;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.analysis.report.FailureSection;
import io.rulemaker.analysis.report.Page;
import io.rulemaker.analysis.report.Section;
import io.rulemaker.analysis.report.Selection;
import io.rulemaker.analysis.report.Times;
import io.rulemaker.analysis.report.Uncertainty;
import io.rulemaker.analysis.report.View;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedOperationEntry;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.EnumSet;

/** Renders the status of the running cluster as JSON, and as XML in the format of crm_mon. */
public final class StatusDocuments {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private StatusDocuments() {}

  static ObjectNode json(Reply.State state, Cluster cluster, Uncertainty unknown) {
    ObjectNode json = MAPPER.createObjectNode();
    HealthVerdict health = new StatusView(state, cluster).health();
    json.set("problems", MAPPER.valueToTree(health.problems()));
    json.put("healthy", health.healthy());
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
    View view = View.ofNative(cluster);
    for (FailedOperationEntry failure : FailureSection.failures(cluster)) {
      FailureSection.attributes(failure, view, Times.UTC).forEach(failures.addObject()::put);
    }
    json.set("waiting", MAPPER.valueToTree(WaitingAction.of(state, cluster)));
    json.set("fencings", MAPPER.valueToTree(state.fencings()));
    PolicyRecord policies = PolicyRecord.of(state.cib());
    json.put("undecided", policies.undecided());
    json.set("disabledPolicies", MAPPER.valueToTree(policies.disabled()));
    json.set("policiesUnusableBy", MAPPER.valueToTree(policies.unusableBy()));
    state.notes().forEach(json.putArray("notes")::add);
    json.set("voting", MAPPER.valueToTree(state.voting()));
    json.set("links", LinkStatus.of(state).document());
    json.set("integrations", MAPPER.valueToTree(IntegrationStates.of(state, cluster.now)));
    ArrayNode releases = json.putArray("releases");
    ClusterReleases.of(state)
        .all()
        .forEach(
            (node, each) ->
                releases
                    .addObject()
                    .put("node", node)
                    .put("running", each.running().name())
                    .put("installed", each.installed().name()));
    ArrayNode nearMisses = json.putArray("nearMisses");
    for (NearMissSummary each : NearMissNotices.recent(state)) {
      nearMisses
          .addObject()
          .put("node", each.last().node())
          .put("atMs", each.atMs())
          .put("silentMs", each.last().silentMs())
          .put("localStallMs", each.last().localStallMs());
    }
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

  /**
   * Returns the document of {@code crm_mon}, with the member's own view of quorum and its links.
   */
  public static Element xml(Reply.State state) {
    XmlNode result = new XmlNode("pacemaker-result").set("request", "rulemaker status");
    Page page = Page.ofXml(result, Times.UTC);
    FencingSection fencing = new FencingSection(Selection.ALL, page, state.fencings(), true);
    View view = View.ofNative(StatusView.of(state).cluster());
    new StatusPage(view, page, fencing, "").write(EnumSet.allOf(Section.class));
    Element root = result.toElement();
    root.child("summary")
        .child("current_dc")
        .set("present", Boolean.toString(state.leader() != null))
        .set("name", state.leader())
        .set("with_quorum", Boolean.toString(state.quorate()));
    if (!state.links().isEmpty()) {
      root.add(LinkStatus.of(state).xml());
    }
    root.add(new Element("status").set("code", "0").set("message", "OK"));
    return root;
  }
}
