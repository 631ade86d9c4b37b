package io.rulemaker.tools.simulate;

import io.rulemaker.analysis.report.Page;
import io.rulemaker.analysis.report.Show;
import io.rulemaker.analysis.report.View;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.analysis.simulate.EffectiveTime;
import io.rulemaker.analysis.simulate.Injections;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.summary.TransitionSummary;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.tools.common.ToolOutput;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds the results of each simulation stage to the XML output. */
final class SimulationXml implements SimulationListener {
  private static final Pattern ATTRIBUTE =
      Pattern.compile("Injecting attribute ([^=]*)=(.*) into (\\S+) '(.*)'");
  private static final Pattern OPERATION = Pattern.compile("Injecting (.*) into the configuration");

  private final ToolOutput output;
  private final SimulateOptions.DisplayOptions shown;
  private final Injections injections;
  private XmlNode section;

  SimulationXml(ToolOutput output, SimulateOptions.DisplayOptions shown, Injections injections) {
    this.output = output;
    this.shown = shown;
    this.injections = injections;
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
    writeStatus("cluster_status", View.of(cluster, Show.INACTIVE, Show.PENDING));
  }

  @Override
  public void modifying() {
    begin("modifications")
        .set("quorum", injections.quorum())
        .set("watchdog", injections.watchdog());
    addChanges("node", "Online", injections.nodesUp());
    addChanges("node", "Offline", injections.nodesDown());
    addChanges("node", "Failing", injections.nodesFailed());
    addChanges("ticket", "Granting", injections.ticketsGranted());
    addChanges("ticket", "Revoking", injections.ticketsRevoked());
    addChanges("ticket", "Standby", injections.ticketsStandby());
    addChanges("ticket", "Activating", injections.ticketsActivated());
  }

  private void addChanges(String kind, String action, List<String> names) {
    names.forEach(name -> section.add("modify_" + kind).set("action", action).set(kind, name));
  }

  @Override
  public void modified(String line) {
    Matcher attribute = ATTRIBUTE.matcher(line);
    Matcher operation = OPERATION.matcher(line);
    if (attribute.matches()) {
      section
          .add("inject_attr")
          .set("name", attribute.group(1))
          .set("value", attribute.group(2))
          .set("node_path", attribute.group(3))
          .set("cib_node", attribute.group(4));
    } else if (operation.matches()) {
      section.add("inject_spec").set("spec", operation.group(1));
    }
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
  public void executed(GraphAction action, String line) {
    if (action.isPseudo()) {
      section.add("pseudo_action").set("task", action.key()).set("node", action.node());
    } else if (action.isResourceOperation()) {
      boolean recurring = action.intervalMs() > 0 && !action.isOmittedFromHistory();
      section
          .add("rsc_action")
          .set("resource", line.split(" +")[2])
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
    writeStatus("revised_cluster_status", View.of(cluster, Show.INACTIVE));
  }

  @Override
  public void error(String line) {
    output.error(line);
  }
}
