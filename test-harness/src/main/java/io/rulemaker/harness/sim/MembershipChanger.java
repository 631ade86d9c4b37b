package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.Reply;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.TraceFormatter;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds, removes and replaces members at random times, concurrently with other faults. */
final class MembershipChanger {
  private static final long REQUEST_RETRY_INTERVAL_MS = 3_000;
  private static final long TIMEOUT_MS = 300_000;

  /** The time after which an unanswered request counts as lost by the network. */
  private static final long REQUEST_TIMEOUT_MS = 100_000;

  private static final long LONGEST_MESSAGE_DELAY_MS = 20_000;
  private static final int MAX_MEMBERS = 6;

  private final VirtualCluster cluster;
  private final RandomChoices random;
  private final List<String> pending = new ArrayList<>();

  /** The requests that have not been answered, and may still take effect. */
  private final List<Request> unanswered = new ArrayList<>();

  private record Request(SimulatedService service, long sentMs) {
    /** A service that has exited may have forwarded the request, and that message may be late. */
    boolean isLost(long nowMs) {
      return nowMs - sentMs > (service.alive() ? REQUEST_TIMEOUT_MS : LONGEST_MESSAGE_DELAY_MS);
    }
  }

  /** The powered-off machine that is being replaced, or null if there is none. */
  private SimulatedMachine broken;

  private int lastNodeNumber;
  private int startedCount;
  private int changes;

  MembershipChanger(VirtualCluster cluster, RandomChoices random) {
    this.cluster = cluster;
    this.random = random;
    this.lastNodeNumber = cluster.machines().size();
  }

  /** Returns the number of completed changes. */
  int changes() {
    return changes;
  }

  /**
   * Schedules {@code number} membership changes at random times within {@code withinMs}. Most of
   * them begin just before or after the loss of a member.
   */
  void plan(int number, long withinMs, RandomFaults faults) {
    for (int i = 0; i < number; i++) {
      long atMs = random.between(0, (int) withinMs);
      cluster
          .time()
          .after(
              atMs,
              () -> {
                faults.record("membership change");
                changeAny();
              });
      if (random.percent(65)) {
        FaultKind kind =
            random.pick(
                List.of(
                    FaultKind.ISOLATION,
                    FaultKind.ISOLATION,
                    FaultKind.POWER_LOSS,
                    FaultKind.CLUSTER_RESTART));
        cluster
            .time()
            .after(
                Math.max(0, atMs + random.between(-8_000, 3_000)),
                () -> faults.inject(kind, random.pick(cluster.machines())));
      }
    }
  }

  /**
   * Waits until all changes have completed. If that takes too long, the machine being replaced is
   * repaired, because the other members may lack quorum without it.
   */
  void finish(Runnable intervene) {
    Deadline deadline = new Deadline(cluster, TIMEOUT_MS);
    long repairMs = cluster.time().nowMs() + TIMEOUT_MS / 2;
    while (!pending.isEmpty()) {
      if (deadline.hasPassed()) {
        throw new InvariantViolation(
            "a membership change did not complete: " + pending + ", " + configured());
      }
      if (broken != null && cluster.time().nowMs() > repairMs) {
        broken.setBroken(false);
        broken = null;
      }
      intervene.run();
      cluster.pass(10_000);
    }
  }

  /** Returns the members and votes in the newest configuration. */
  private String configured() {
    return cluster.machines().stream()
        .map(machine -> machine.disk().durable())
        .filter(document -> document != null && document.cib() != null)
        .max(Comparator.comparing(ConfigurationVersion::of))
        .map(document -> describeMembers(document.cib()))
        .orElse("no configuration");
  }

  private static String describeMembers(Element cib) {
    Optional<Members> members = Members.of(cib);
    return "%s, %s, %s"
        .formatted(
            members.map(Members::text).orElse("no members"),
            Voters.of(cib, members.map(Members::names).orElse(Set.of())),
            NodeRecords.of(cib).names(NodeRecord.State.MAY_RUN));
  }

  private void changeAny() {
    SimulatedMachine machine = random.pick(cluster.machines());
    boolean indispensable = cluster.machines().size() == 1;
    boolean full = cluster.machines().size() >= MAX_MEMBERS;
    if (!pending.isEmpty()) {
      return; // Make one change at a time, as an operator would.
    }
    switch (random.between(0, 3)) {
      case 0, 1 -> {
        if (!full) {
          add("n" + ++lastNodeNumber);
        }
      }
      case 2 -> {
        if (!indispensable) {
          remove(machine, () -> {});
        }
      }
      default -> {
        if (!indispensable && isSafeToRemove(machine)) {
          machine.setBroken(true);
          broken = machine;
          remove(
              machine,
              () -> {
                broken = null;
                machine.keepOff(); // The repair of a fault must not boot it beside its replacement.
                add(machine.name());
              });
        }
      }
    }
  }

  /**
   * In a two-node cluster, one member can commit changes while the other is off, and removing the
   * committing member would lose those changes (docs/reference/node.md).
   */
  private boolean isSafeToRemove(SimulatedMachine machine) {
    return !cluster.quorum().twoNode() || isReplicated(cluster, machine);
  }

  /** Returns whether all members have a configuration at least as recent as this machine's. */
  static boolean isReplicated(VirtualCluster cluster, SimulatedMachine machine) {
    MemberDocument own = machine.disk().durable();
    return cluster.machines().stream()
        .map(other -> other.disk().durable())
        .allMatch(copy -> copy != null && own != null && isAtLeastAsRecent(copy, own));
  }

  private static boolean isAtLeastAsRecent(MemberDocument copy, MemberDocument other) {
    return ConfigurationVersion.of(copy).compareTo(ConfigurationVersion.of(other)) >= 0;
  }

  private void add(String name) {
    SimulatedMachine machine = cluster.addMachine(name);
    if (random.percent(50)) {
      cluster.boot(machine);
    }
    retryUntilSuccess(
        "add " + name,
        new Command.AddMembers(List.of(new Command.MemberAddress(name, List.of()))),
        () -> {
          if (!machine.isOn()) {
            cluster.boot(machine);
          }
        });
  }

  private void remove(SimulatedMachine machine, Runnable then) {
    retryUntilSuccess(
        "remove " + machine.name(),
        new Command.RemoveMember(machine.name()),
        () -> {
          Set<String> running = RunQueries.servicesOn(cluster.actualState(), machine.name());
          if (!running.isEmpty()) {
            throw new InvariantViolation(
                machine.name() + " is no longer a member, but still runs " + running);
          }
          // A started fence device is only an entry in the memory of the service.
          cluster.actualState().powerOff(machine.name());
          cluster.retire(machine);
          then.run();
        });
  }

  /** Retries a command on random members until it succeeds. */
  private void retryUntilSuccess(String what, Command command, Runnable then) {
    // Number the request, because the same command may be issued again later.
    String numbered = ++startedCount + ": " + what;
    pending.add(numbered);
    ask(numbered, command, then);
  }

  private void ask(String what, Command command, Runnable then) {
    if (!pending.contains(what)) {
      return;
    }
    List<SimulatedMachine> serving =
        cluster.machines().stream().filter(SimulatedMachine::serves).toList();
    if (!serving.isEmpty()) {
      SimulatedMachine asked = random.pick(serving);
      if (broken != null) {
        cluster.confirmDown(broken.name());
        asked.service().ask(new Command.ConfirmDown(broken.name()), reply -> {});
      }
      cluster.trace().log("operator", () -> "asks " + asked.name() + ": " + what);
      SimulatedService service = asked.service();
      Request request = new Request(service, cluster.time().nowMs());
      unanswered.add(request);
      service.ask(
          command,
          reply -> {
            cluster.trace().log("operator", () -> what + ": " + TraceFormatter.of(reply));
            unanswered.remove(request);
            unanswered.removeIf(each -> each.isLost(cluster.time().nowMs()));
            // A delayed removal would also remove a member that has been added again.
            boolean mayRepeat = command instanceof Command.RemoveMember && !unanswered.isEmpty();
            // With two_node, a member that is fenced from the storage can have an outdated list.
            boolean mayBeStale =
                reply instanceof Reply.Refused
                    && cluster.quorum().twoNode()
                    && !cluster.actualState().canWrite(asked.name());
            if (isDone(command, reply) && !mayRepeat && !mayBeStale && pending.remove(what)) {
              changes++;
              then.run();
            }
          });
    }
    cluster.time().after(REQUEST_RETRY_INTERVAL_MS, () -> ask(what, command, then));
  }

  /**
   * Returns whether a reply shows that a command has completed. A removal is complete once it is
   * rejected because the node is no longer a member.
   */
  private static boolean isDone(Command command, Reply reply) {
    return command instanceof Command.RemoveMember
        ? reply instanceof Reply.Refused no && no.text().contains("is not one of the members")
        : reply instanceof Reply.Done;
  }
}
