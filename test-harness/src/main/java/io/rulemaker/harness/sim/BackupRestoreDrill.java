package io.rulemaker.harness.sim;

import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting.WitnessVerdict;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;
import java.util.function.Consumer;

/**
 * Backs up a converged cluster, fails over twice, and restores all members from the backup while
 * the witness keeps its state. The cluster must then survive another member failure.
 *
 * @param converge waits until the cluster has converged and checks it; takes the phase name for
 *     messages
 */
record BackupRestoreDrill(
    VirtualCluster cluster,
    SimulatedOperator operator,
    SafetyChecker safety,
    CommitChecker commits,
    RandomChoices random,
    Consumer<String> converge) {
  private static final long TIMEOUT_MS = 120_000;

  /** Runs the drill. No fault may be active or scheduled. */
  void run() {
    MemberDocument backup = cluster.leader().disk().durable();
    for (int i = 0; i < 2; i++) {
      SimulatedMachine leader = cluster.leader();
      leader.powerOff("power loss");
      cluster.pass(30_000);
      cluster.boot(leader);
      converge.accept("after a failover");
    }
    boolean fromDiskImages = hasWitness() && random.percent(50);
    replaceAllDisks(fromDiskImages ? backup : backup.restored());
    if (!fromDiskImages) {
      recover();
    }
    converge.accept("after all members were restored");
    if (hasWitness() && RunQueries.hasEqualVotes(cluster)) {
      failOverWithWitness();
    }
  }

  private boolean hasWitness() {
    return cluster.machines().size() == 2
        && cluster.machines().stream()
            .map(member -> member.disk().durable().cib())
            .anyMatch(cib -> cib != null && CibQueries.property(cib, "witness") != null);
  }

  private void replaceAllDisks(MemberDocument document) {
    cluster.trace().log("world", () -> "all members are restored from the backup");
    cluster.all().forEach(machine -> machine.powerOff("its disk is replaced"));
    cluster.machines().forEach(member -> member.disk().replace(document));
    operator.acknowledged().retainAll(RunQueries.markers(document.cib()));
    safety.forgetTerms();
    cluster.pass(10_000);
    commits.forgetAfter(document);
    cluster.all().forEach(cluster::boot);
  }

  private void recover() {
    cluster.pass(30_000);
    if (cluster.machines().stream().anyMatch(BackupRestoreDrill::isQuorate)) {
      throw new InvariantViolation("restored members formed a quorum without disaster recovery");
    }
    SimulatedMachine asked = random.pick(cluster.machines());
    asked
        .service()
        .ask(
            new Command.Recover(List.of()),
            reply -> {
              if (!(reply instanceof Reply.Done)) {
                throw new InvariantViolation(
                    "disaster recovery failed on " + asked.name() + ": " + reply);
              }
            });
  }

  private void failOverWithWitness() {
    cluster.pass(15_000);
    List<SimulatedMachine> members = cluster.machines();
    int failed = random.between(0, 1);
    SimulatedMachine survivor = members.get(1 - failed);
    WitnessVerdict reported = survivor.state().voting().witness();
    members.get(failed).setBroken(true);
    cluster.pass(15_000); // Give the survivor time to detect the failure.
    Deadline.await(
        cluster,
        TIMEOUT_MS,
        () -> isQuorate(survivor),
        () ->
            survivor.name() + " has no quorum after the restore; its status reported " + reported);
    if (reported != WitnessVerdict.WOULD_GRANT) {
      throw new InvariantViolation(
          "the witness voted for " + survivor.name() + ", whose status reported " + reported);
    }
    members.get(failed).setBroken(false);
    cluster.boot(members.get(failed));
    converge.accept("after the failover that followed the restore");
  }

  private static boolean isQuorate(SimulatedMachine member) {
    return member.serves() && member.state().quorate();
  }
}
