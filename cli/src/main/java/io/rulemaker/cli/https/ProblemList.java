package io.rulemaker.cli.https;

import static java.time.temporal.ChronoUnit.SECONDS;

import io.rulemaker.cli.live.SafetyWarning;
import io.rulemaker.cli.live.StatusView;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.PolicyRecord;
import io.rulemaker.engine.control.UnconfirmedChange;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Bundle;
import io.rulemaker.engine.model.Clone;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.model.Primitive;
import io.rulemaker.engine.model.Resource;
import io.rulemaker.engine.port.PeerLink;
import io.rulemaker.engine.report.OperatorHints;
import io.rulemaker.engine.report.StatusXml;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/** Lists the cluster's problems for an on-call operator, most severe first. */
final class ProblemList {
  private final Reply.State state;
  private final Cluster cluster;
  private final List<Trouble> found = new ArrayList<>();

  /** The severity of a problem, from most to least severe. */
  enum ProblemSeverity {
    BAD,
    WARN,
    BUSY,
    OK;

    /** Returns the machine-readable name. */
    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A problem, or the entry that reports that there are none.
   *
   * @param weight the severity: {@code bad}, {@code warn}, {@code busy} or {@code ok}
   * @param kind a machine-readable category, such as {@code offline}
   * @param text the description for operators
   * @param about the affected nodes or resources, or other details
   * @param remedy the command that fixes the problem; empty if there is none
   */
  record Trouble(
      String weight, String kind, String text, List<String> about, List<String> remedy) {}

  private ProblemList(StatusView view) {
    this.state = view.state();
    this.cluster = view.cluster();
  }

  /** Returns all problems, or a single {@code ok} entry if there are none. */
  static List<Trouble> of(StatusView view) {
    return new ProblemList(view).all();
  }

  private List<Trouble> all() {
    check(
        state.leader() == null, ProblemSeverity.BAD, "no-leader", "No leader: nothing is decided");
    check(
        !state.quorate(),
        ProblemSeverity.BAD,
        "no-quorum",
        "No quorum: too few members are in touch");
    policies();
    OperatorHints.of(cluster).forEach(hint -> check(true, ProblemSeverity.BAD, "hint", hint));
    nodes();
    resources();
    for (SafetyWarning warning : SafetyWarning.of(state, cluster)) {
      check(true, ProblemSeverity.BAD, warning.kind().id(), warning.message());
    }
    List<String> links =
        state.links().stream().filter(PeerLink::down).map(link -> link.node()).toList();
    about(ProblemSeverity.WARN, "link-down", "Link down, others are used", links);
    check(
        cluster.options().maintenanceMode,
        ProblemSeverity.WARN,
        "maintenance-mode",
        "Maintenance mode: nothing is started or stopped",
        "property",
        "unset",
        "maintenance-mode");
    check(
        cluster.options().stopAllResources,
        ProblemSeverity.WARN,
        "stop-all",
        "All resources are to be stopped",
        "property",
        "unset",
        "stop-all-resources");
    List<String> ends =
        UnconfirmedChange.of(state.cib()).stream()
            .map(change -> Instant.ofEpochMilli(change.untilMs()).truncatedTo(SECONDS).toString())
            .toList();
    about(
        ProblemSeverity.WARN,
        "unconfirmed",
        "The last change is taken back at",
        ends,
        "configure",
        "confirm");
    boolean busy = !state.settled() && state.leader() != null;
    check(busy, ProblemSeverity.BUSY, "busy", "A transition is under way");
    check(found.isEmpty(), ProblemSeverity.OK, "ok", "All is as decided");
    found.sort(
        Comparator.comparing(
            each -> ProblemSeverity.valueOf(each.weight().toUpperCase(Locale.ROOT))));
    return found;
  }

  private void policies() {
    PolicyRecord policies = PolicyRecord.of(state.cib());
    if (policies.undecided() != null) {
      about(
          ProblemSeverity.BAD,
          "undecided",
          "No decision, all stays as it is",
          List.of(policies.undecided()));
    }
    List<String> aside = policies.setAside().stream().map(PolicyRecord.SetAside::why).toList();
    about(ProblemSeverity.BAD, "set-aside", "Policies set aside", aside, "resource", "cleanup");
    List<String> refused = new ArrayList<>();
    policies.unusableBy().forEach((node, why) -> refused.add(node + ": " + why));
    about(ProblemSeverity.BAD, "refused", "Policies refused by members", refused);
  }

  private void nodes() {
    Map<String, String> fencings = new HashMap<>(); // latest fencing outcome by node
    state.fencings().forEach(fencing -> fencings.put(fencing.target(), fencing.outcome()));
    for (Node node : cluster.nodes) {
      check(
          node.unclean() && !node.online() && "failed".equals(fencings.get(node.name)),
          ProblemSeverity.BAD,
          "unfenced",
          "Lost and not fenced: what ran there starts nowhere else",
          List.of(node.name),
          "fence",
          "confirm",
          node.name,
          "--force");
    }
    about(ProblemSeverity.BAD, "unclean", "To be fenced", nodes(node -> node.unclean()));
    about(
        ProblemSeverity.BAD,
        "offline",
        "Offline",
        nodes(node -> !node.unclean() && !node.online() && !node.pending()));
    about(
        ProblemSeverity.BUSY,
        "joining",
        "On its way",
        nodes(node -> !node.online() && node.pending()));
    List<String> standby = nodes(node -> node.online() && (node.standby() || node.standbyOnFail()));
    about(ProblemSeverity.WARN, "standby", "In standby", standby, with(standby, "node", "online"));
    List<String> idle = nodes(node -> node.online() && node.maintenance());
    idle = cluster.options().maintenanceMode ? List.of() : idle;
    about(ProblemSeverity.WARN, "maintenance", "In maintenance", idle, with(idle, "node", "ready"));
    List<String> pending =
        fencings.keySet().stream().filter(node -> "pending".equals(fencings.get(node))).toList();
    about(ProblemSeverity.WARN, "fencing", "Being fenced", pending);
  }

  private List<String> nodes(Predicate<Node> which) {
    return cluster.nodes.stream().filter(which).map(node -> node.name).toList();
  }

  private void resources() {
    List<String> blocked = new ArrayList<>();
    List<String> stopped = new ArrayList<>();
    for (Resource top : cluster.resources) {
      // It is normal for a clone or bundle to have inactive instances.
      boolean mayRest = top instanceof Clone || top instanceof Bundle;
      for (Primitive primitive : top.primitives()) {
        boolean meant = mayRest || primitive.config.disabled() || primitive.config.internal();
        if (primitive.isBlocked()) {
          blocked.add(primitive.id);
        } else if (!meant && !primitive.seen.removed() && primitive.seen.activeOn.isEmpty()) {
          stopped.add(primitive.id);
        }
      }
    }
    about(ProblemSeverity.BAD, "blocked", "Blocked by failures", blocked, "resource", "cleanup");
    List<String> failures = new ArrayList<>();
    for (Element failure : StatusXml.failures(cluster).children()) {
      String reason = failure.get("exitreason", "");
      failures.add(
          failure.get("op_key")
              + " on "
              + failure.get("node")
              + (reason.isEmpty() ? "" : " (" + reason + ")"));
    }
    about(ProblemSeverity.BAD, "failed", "Failed actions", failures, "resource", "cleanup");
    about(ProblemSeverity.WARN, "stopped", "Stopped without a request", stopped);
  }

  private static String[] with(List<String> names, String... command) {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(names);
    return words.toArray(String[]::new);
  }

  private void about(
      ProblemSeverity weight, String kind, String text, List<String> about, String... remedy) {
    check(!about.isEmpty(), weight, kind, text, about, remedy);
  }

  private void check(
      boolean is, ProblemSeverity weight, String kind, String text, String... remedy) {
    check(is, weight, kind, text, List.of(), remedy);
  }

  private void check(
      boolean is,
      ProblemSeverity weight,
      String kind,
      String text,
      List<String> about,
      String... remedy) {
    if (is) {
      found.add(new Trouble(weight.text(), kind, text, about, List.of(remedy)));
    }
  }
}
