package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Changes tickets while members are isolated, and checks that no acknowledged change is undone.
 * Each ticket is changed and then changed back. No resource depends on these tickets.
 */
final class TicketFaults implements Watcher {
  private final VirtualCluster cluster;
  private final RandomFaults faults;
  private final RandomChoices random;

  /**
   * The last change of each ticket, if that change was acknowledged. Tickets without an entry may
   * be in any state.
   */
  private final Map<String, Acknowledged> acknowledged = new TreeMap<>();

  private int tickets;

  /**
   * An acknowledged change.
   *
   * @param attribute {@code granted} or {@code standby}
   * @param instances the member processes that were running when the change was requested
   */
  private record Acknowledged(String attribute, boolean value, Set<String> instances) {}

  TicketFaults(VirtualCluster cluster, RandomFaults faults, RandomChoices random) {
    this.cluster = cluster;
    this.faults = faults;
    this.random = random;
  }

  /** Schedules ticket changes within a period, in ms. */
  void plan(long withinMs) {
    if (cluster.quorum().twoNode() && !cluster.fences()) {
      return; // Both members accept changes during a partition, so a change could be lost.
    }
    cluster.watch(this);
    for (int i = random.between(1, 2); i > 0; i--) {
      cluster.time().after(random.between(0, (int) withinMs / 2), this::changeTwice);
    }
  }

  private void changeTwice() {
    String ticket = "ticket-" + ++tickets;
    String attribute = random.percent(55) ? "granted" : "standby";
    boolean first = random.percent(55);
    change(
        ticket,
        attribute,
        first,
        () -> {
          if (random.percent(50)) {
            SimulatedMachine member = random.pick(cluster.machines());
            faults.record("isolation " + member.name() + " after a ticket change");
            new NetworkFaults(cluster, random).isolate(member, random.between(3_000, 15_000));
          }
          Runnable revert = () -> change(ticket, attribute, !first, this::maybeRestartCluster);
          cluster.time().after(random.between(0, 8_000), revert);
        });
  }

  private void maybeRestartCluster() {
    if (random.percent(15)) {
      cluster
          .time()
          .after(
              random.between(0, 8_000),
              () -> faults.inject(FaultKind.CLUSTER_RESTART, random.pick(cluster.all())));
    }
  }

  /** Expects the grants to expire if no member is running. */
  @Override
  public void check() {
    if (!acknowledged.isEmpty()
        && cluster.machines().stream().noneMatch(SimulatedMachine::serves)) {
      acknowledged.replaceAll(
          (ticket, change) ->
              change.attribute().equals("granted")
                  ? new Acknowledged("granted", false, Set.of())
                  : change);
    }
  }

  private void change(String ticket, String attribute, boolean value, Runnable whenAcknowledged) {
    List<SimulatedMachine> running = running();
    if (running.isEmpty()) {
      return;
    }
    Acknowledged change = new Acknowledged(attribute, value, instances());
    Event event =
        attribute.equals("granted")
            ? new Event.TicketChanged(ticket, value, null)
            : new Event.TicketChanged(ticket, null, value);
    acknowledged.remove(ticket);
    random
        .pick(running)
        .service()
        .ask(
            new Command.SubmitEvent(event),
            reply -> {
              cluster.trace().log("operator", () -> event + ": " + reply);
              if (reply instanceof Reply.Done) {
                acknowledged.put(ticket, change);
                whenAcknowledged.run();
              }
            });
  }

  private List<SimulatedMachine> running() {
    return cluster.machines().stream().filter(SimulatedMachine::serves).toList();
  }

  private Set<String> instances() {
    return running().stream().map(each -> each.service().instance()).collect(Collectors.toSet());
  }

  /**
   * Checks that each member of a converged cluster reports the last acknowledged ticket changes. A
   * grant is exempt if a member process has exited since the request, because the grant may then
   * have expired.
   *
   * @throws InvariantViolation if an acknowledged change was undone
   */
  void inspect() {
    acknowledged.forEach(this::inspect);
  }

  private void inspect(String ticket, Acknowledged change) {
    boolean grant = change.attribute().equals("granted") && change.value();
    boolean mayExpire = grant && !instances().containsAll(change.instances());
    for (SimulatedMachine member : running()) {
      boolean actual = read(member.state().cib(), ticket, change.attribute());
      if (actual != change.value() && !mayExpire) {
        throw new InvariantViolation(
            "%s=%s is expected for %s, but %s reports %s"
                .formatted(change.attribute(), change.value(), ticket, member.name(), actual));
      }
    }
  }

  private static boolean read(Element cib, String ticket, String attribute) {
    return cib.getOrCreateChild("status").getOrCreateChild("tickets").children().stream()
        .anyMatch(state -> ticket.equals(state.id()) && "true".equals(state.get(attribute)));
  }
}
