package io.rulemaker.tools.simulate;

import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.analysis.report.Page;
import io.rulemaker.analysis.report.Show;
import io.rulemaker.analysis.report.View;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.analysis.simulate.EffectiveTime;
import io.rulemaker.analysis.simulate.Injection;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.controller.status.ActionNames;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.summary.TransitionSummary;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.tools.common.ToolOutput;
import java.util.Locale;
import java.util.Objects;

/** Adds the results of each simulation stage to the XML output. */
final class SimulationXml implements SimulationListener {

  private final ToolOutput output;
  private final SimulateOptions.DisplayOptions shown;
  private XmlNode section;

  SimulationXml(ToolOutput output, SimulateOptions.DisplayOptions shown) {
    this.output = output;
    this.shown = shown;
  }

  private XmlNode begin(String name) {
    section = output.xml().add(name);
    return section;
  }

  private void writeStatus(String name, View view) {
    shown.printed().writeStatus(view, Page.ofXml(begin(name), output.times()));
  }

  @Override
  public void current(Cluster cluster, EffectiveTime time) {
    writeStatus(
        "cluster_status", PacemakerRelease.EMULATED.view(cluster, Show.INACTIVE, Show.PENDING));
  }

  @Override
  public void modifying() {
    begin("modifications");
  }

  @Override
  public void injecting(Injection kind, String value) {
    switch (kind) {
      case QUORUM -> section.set("quorum", value);
      case WATCHDOG -> section.set("watchdog", value);
      case NODE_UP -> addChange("node", "Online", value);
      case NODE_DOWN -> addChange("node", "Offline", value);
      case NODE_FAIL -> addChange("node", "Failing", value);
      case TICKET_GRANT -> addChange("ticket", "Granting", value);
      case TICKET_REVOKE -> addChange("ticket", "Revoking", value);
      case TICKET_STANDBY -> addChange("ticket", "Standby", value);
      case TICKET_ACTIVATE -> addChange("ticket", "Activating", value);
      case OPERATION -> section.add("inject_spec").set("spec", value);
    }
  }

  private void addChange(String kind, String action, String name) {
    section.add("modify_" + kind).set("action", action).set(kind, name);
  }

  @Override
  public void injectingAttribute(String nodeId, String name, String value) {
    XmlNode xml = section.add("inject_attr").set("name", name).set("value", value);
    xml.set("node_path", "/node_state").set("cib_node", nodeId);
  }

  @Override
  public ScoreListener scheduling() {
    if (!shown.scores && !shown.utilization) {
      return ScoreListener.NONE;
    }
    String name =
        !shown.scores
            ? "utilizations"
            : shown.utilization ? "allocations_utilizations" : "allocations";
    return new ScoreXml(output.xml().add(name), shown.scores, shown.utilization);
  }

  @Override
  public void decided(Decision decision) {
    begin("actions");
    for (TransitionSummary.Fencing fencing : decision.summary().fencings()) {
      section
          .add("node_action")
          .set("task", "Fence (" + fencing.action() + ")")
          .set("node", fencing.target())
          .set("reason", fencing.reason());
    }
    decision.summary().rows().forEach(this::addAction);
  }

  private void addAction(TransitionSummary.Row row) {
    XmlNode xml =
        section
            .add("rsc_action")
            .set("action", row.kind().toLowerCase(Locale.ROOT))
            .set("resource", row.resource().id);
    String from = row.from() == null ? null : row.from().name;
    String to = row.to() == null ? null : row.to().name;
    boolean roles = row.role().above(Role.STARTED) || row.nextRole().above(Role.UNPROMOTED);
    String role = roles ? row.role().text() : null;
    String dest = Objects.equals(from, to) ? null : to;
    if (from == null) {
      xml.set("role", role).set("next-role", roles ? row.nextRole().text() : null);
      xml.set(roles ? "dest" : "node", to);
    } else if (to == null) {
      xml.set("role", role).set("node", from);
    } else if (row.role() != row.nextRole()) {
      xml.set("role", row.role().text()).set("next-role", row.nextRole().text());
      xml.set("source", from).set("dest", dest);
    } else if (dest == null) {
      xml.set("role", role).set("source", from);
    } else {
      xml.set("source", from).set("dest", dest).set("role", role);
    }
    xml.set("reason", row.reason()).set("blocked", row.blocked() ? true : null);
  }

  @Override
  public void executing() {
    begin("transition");
  }

  @Override
  public void executed(GraphAction action, ActionNames names) {
    if (action.isPseudo()) {
      section.add("pseudo_action").set("task", action.key()).set("node", action.node());
    } else if (action.isResourceOperation()) {
      boolean recurring = action.intervalMs() > 0 && !action.isOmittedFromHistory();
      section
          .add("rsc_action")
          .set("resource", names.resource(action))
          .set("op", action.task())
          .set("node", action.node())
          .set("interval", recurring ? action.intervalMs() : null);
    } else if (action.isFencing()) {
      section
          .add("fencing_action")
          .set("target", action.node())
          .set("op", action.meta().get("stonith_action"));
    } else {
      section
          .add("cluster_action")
          .set("task", action.task())
          .set("node", action.node())
          .set("id", action.primitive() == null ? null : action.primitive().id());
    }
  }

  @Override
  public void revised(Cluster cluster, EffectiveTime time) {
    writeStatus("revised_cluster_status", PacemakerRelease.EMULATED.view(cluster, Show.INACTIVE));
  }

  @Override
  public void error(String line) {
    output.error(line);
  }
}
