package io.rulemaker.harness.sim;

import static io.rulemaker.harness.sim.ServiceTruth.State.DOWN;
import static io.rulemaker.harness.sim.ServiceTruth.State.UP;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.https.Health;
import io.rulemaker.node.https.Metrics;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Queries random members at random times, and compares their status, health and metrics with the
 * actual state. The README of this module lists the exemptions.
 */
final class StatusChecker {
  private static final int MAX_INTERVAL_MS = 20_000;
  private static final Pattern ACTIVE_METRIC =
      Pattern.compile("rulemaker_resource_active\\{.*node=\"(.*?)\",resource=\"(.*?)\"");

  private final VirtualCluster cluster;
  private final ServiceTruth truth;
  private final RandomChoices random;

  /** Until when a silent node stays in the views after an outage of the brokers, in ms. */
  private final LongSupplier reconnectDeadlineMs;

  StatusChecker(
      VirtualCluster cluster,
      ServiceTruth truth,
      LongSupplier reconnectDeadlineMs,
      RandomChoices random) {
    this.reconnectDeadlineMs = reconnectDeadlineMs;
    this.cluster = cluster;
    this.truth = truth;
    this.random = random;
  }

  /** Schedules the next query. Each query schedules its successor. */
  void start() {
    cluster.time().after(random.between(1, MAX_INTERVAL_MS), this::sample);
  }

  private void sample() {
    start();
    SimulatedMachine machine = random.pick(cluster.machines());
    long askedMs = cluster.time().nowMs();
    if (machine.serves()) {
      machine
          .service()
          .ask(
              new Command.Query(),
              reply -> {
                if (reply instanceof Reply.State state
                    && isConfigured(state)
                    && truth.resumedMs(state.node()) < askedMs - lagMs()) {
                  check(StatusView.of(state, leaderTimeSeconds(state)), askedMs);
                }
              });
    }
  }

  /** Returns the time on the clock that decides when failures expire. */
  private long leaderTimeSeconds(Reply.State state) {
    return cluster.machine(state.leader() == null ? state.node() : state.leader()).wallMs() / 1000;
  }

  private static boolean isConfigured(Reply.State state) {
    return state.cib() != null && !state.cib().descendants("primitive").isEmpty();
  }

  private void check(StatusView view, long askedMs) {
    Reply.State state = view.state();
    long sinceMs = askedMs - lagMs();
    if (reconnectDeadlineMs.getAsLong() > sinceMs && hasUndetectedLoss(state)) {
      return; // After a broker outage, a node is lost only once it has had time to reconnect.
    }
    Set<String> active = new TreeSet<>();
    Set<String> mentioned = new HashSet<>();
    for (JsonNode resource : view.document().get("resources").findParents("role")) {
      String name = InstanceIds.stripInstanceNumber(resource.get("id").asText());
      String role = resource.get("role").asText();
      boolean steady = resource.get("pending").isNull() && !resource.get("failed").asBoolean();
      for (JsonNode node : resource.get("nodes")) {
        mentioned.add(name + "@" + node.asText());
        if (!role.equals("Unknown")) {
          active.add(name + "@" + node.asText());
        }
        if (!role.equals("Unknown") && steady && resource.get("nodes").size() == 1) {
          String service = role.equals("Promoted") ? ServiceLocations.promoted(name) : name;
          requireActive(state, service, node.asText(), sinceMs);
        }
      }
    }
    if (state.settled() && state.quorate() && CibQueries.fencingEnabled(state.cib())) {
      requireMentioned(view, mentioned, sinceMs);
    }
    checkMetrics(view, active, mentioned);
    checkHealth(view, sinceMs);
  }

  private boolean hasUndetectedLoss(Reply.State state) {
    return cluster.all().stream()
        .anyMatch(each -> !each.isOn() && (!each.votes() || state.members().contains(each.name())));
  }

  /** Returns how long a member may take to learn of a change. */
  private long lagMs() {
    return 3 * Math.max(cluster.lossDetectionMs(), truth.lossDetectionAtPowerOffMs());
  }

  private boolean was(ServiceTruth.State real, String service, String node, long sinceMs) {
    long nowMs = cluster.time().nowMs();
    return truth.services().contains(service)
        && truth.totalMs(service, node, real, sinceMs, nowMs) == nowMs - sinceMs;
  }

  private void requireActive(Reply.State state, String service, String node, long sinceMs) {
    if (was(DOWN, service, node, sinceMs)
        && (state.settled() || isOff(node, sinceMs))
        && !truth.cannotReport(node)) {
      throw violation(state, "status shows " + service + " on " + node + ", where it is down");
    }
  }

  private boolean isOff(String node, long sinceMs) {
    SimulatedMachine machine = cluster.machine(node);
    return machine.votes() && !machine.isOn() && truth.poweredOffMs(node) < sinceMs;
  }

  private void requireMentioned(StatusView view, Set<String> mentioned, long sinceMs) {
    for (JsonNode node : view.document().get("nodes")) {
      String name = node.get("name").asText();
      for (String instance : cluster.actualState().servicesOn(name)) {
        String service = InstanceIds.stripInstanceNumber(instance);
        boolean shown =
            node.get("unknown").asBoolean()
                || mentioned.contains(service + "@" + name)
                || namesHolder(view, service, name);
        if (!shown && was(UP, service, name, sinceMs)) {
          throw violation(view.state(), "status omits " + service + ", which runs on " + name);
        }
      }
    }
  }

  /** Returns whether the status warns that a node may be running a service. */
  private static boolean namesHolder(StatusView view, String service, String node) {
    return view.uncertainty().holders().stream()
        .anyMatch(holder -> holder.node().equals(node) && holder.mayHold(service));
  }

  private void checkMetrics(StatusView view, Set<String> active, Set<String> mentioned) {
    Set<String> measured = new TreeSet<>();
    try {
      String text = new String(new Metrics(view, 0, List.of()).text(), StandardCharsets.UTF_8);
      for (Matcher sample = ACTIVE_METRIC.matcher(text); sample.find(); ) {
        measured.add(InstanceIds.stripInstanceNumber(sample.group(2)) + "@" + sample.group(1));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    boolean unknown =
        measured.stream()
            .map(each -> each.substring(each.indexOf('@') + 1))
            .anyMatch(
                node -> view.uncertainty().stale() || view.uncertainty().nodes().contains(node));
    if (unknown || !measured.containsAll(active) || !mentioned.containsAll(measured)) {
      throw violation(view.state(), "metrics show " + measured + ", but its status " + active);
    }
  }

  /** Checks that a member that reports no problem does not show a powered-off member as online. */
  private void checkHealth(StatusView view, long sinceMs) {
    boolean ok = Health.check(view.state(), view::health).text().equals("ok");
    for (var node : view.cluster().nodes) {
      boolean assumedUp = node.online() || !node.active.isEmpty();
      if (assumedUp && isOff(node.name, sinceMs) && (ok || view.summary().healthy())) {
        throw violation(view.state(), "health is ok, but " + node.name + " is off and unfenced");
      }
    }
  }

  private static InvariantViolation violation(Reply.State state, String what) {
    return new InvariantViolation("on " + state.node() + ", " + what);
  }
}
