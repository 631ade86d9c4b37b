package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.CONDITION_NOT_MET;

import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cli.adopt.CorosyncVotes;
import io.rulemaker.cli.adopt.CorosyncVotes.Voter;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.PacemakerCluster;
import io.rulemaker.fencing.sbd.SbdDaemon;
import io.rulemaker.node.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Lets the hosts leave a Pacemaker cluster whose sbd daemon is running. That daemon resets a host
 * that loses Corosync's quorum, so the hosts leave one at a time, and each makes sure that the
 * others keep quorum. Pacemaker's cluster properties hold the queue and the original votes.
 */
record SbdHandover(Output output) {
  private static final String PREFIX = "adoption-";
  private static final String QUEUED = PREFIX + "queued-";
  private static final String VOTES = PREFIX + "votes-";
  private static final String EXPECTED = PREFIX + "expected-votes";

  private static final Path OWN_PID_FILE = Path.of("/run/rulemaker-sbd.pid");
  private static final int TURN_TIMEOUT_SECONDS = 600;
  private static final int EXIT_TIMEOUT_SECONDS = 60;

  /** Returns when this host can stop Corosync without causing a reset of another. */
  void prepareToLeave() {
    CorosyncVotes before = votes();
    HostProgram.setPacemakerProperty(output, QUEUED + before.localId(), "true");
    predecessor().ifPresent(host -> output.progress("Waiting for " + host.name() + " to switch."));
    if (!ConvergenceWaiter.poll(TURN_TIMEOUT_SECONDS, () -> predecessor().isEmpty())) {
      throw CONDITION_NOT_MET.exception(
          "'%s' began to switch first, but still runs Corosync. Repeat 'rulemaker cluster adopt"
              + " --switch' there, and then here.",
          predecessor().map(Voter::name).orElse("another host"));
    }
    CorosyncVotes now = votes();
    now.successor().ifPresent(successor -> grant(successor, now));
  }

  /** Pacemaker appends new properties, so all hosts see the queue in the same order. */
  private static Optional<Voter> predecessor() {
    CorosyncVotes votes = votes();
    return properties().keySet().stream()
        .flatMap(name -> votes.members().stream().filter(it -> name.equals(QUEUED + it.id())))
        .findFirst()
        .filter(first -> first.id() != votes.localId());
  }

  private void grant(Voter successor, CorosyncVotes before) {
    remember(EXPECTED, before.expected());
    before.members().stream()
        .filter(member -> member.id() == successor.id())
        .forEach(member -> remember(VOTES + member.id(), member.votes()));
    setVotes(successor.id(), String.valueOf(successor.votes()));
    if (!ConvergenceWaiter.poll(EXIT_TIMEOUT_SECONDS, () -> votes().successor().isEmpty())) {
      throw CONDITION_NOT_MET.exception(
          "Corosync did not give '%s' more votes, so sbd would reset it. Run 'systemctl disable sbd'"
              + " on every host, and restart Corosync on one host at a time.",
          successor.name());
    }
  }

  private void remember(String property, int original) {
    if (!properties().containsKey(property)) {
      HostProgram.setPacemakerProperty(output, property, String.valueOf(original));
    }
  }

  /** systemd stops sbd along with Corosync, but does not wait until it releases the watchdog. */
  void awaitExit(String nextCommand) {
    if (!ConvergenceWaiter.poll(EXIT_TIMEOUT_SECONDS, () -> SbdDaemon.find().isEmpty())) {
      throw CONDITION_NOT_MET.exception(
          "Pacemaker has stopped, but sbd is still running. Stop it, then run '%s'.", nextCommand);
    }
  }

  /** Stops the daemon that served Rulemaker, so that Pacemaker's can open the watchdog. */
  void stopOwnDaemon(NodeConfig config) throws IOException {
    if (Files.exists(OWN_PID_FILE)) {
      // Fencing is disabled, so no member relies on the daemon, even if no quorum saw it leave.
      Files.deleteIfExists(config.runtimePath("sbd"));
      HostProgram.run(output, "systemctl", "stop", "rulemaker-sbd");
    }
  }

  /**
   * Deletes the queue after a rollback, and restores the votes of the hosts that have never stopped
   * Corosync.
   */
  void revert(Map<String, String> properties) {
    String expected = properties.get(EXPECTED);
    if (expected != null) {
      for (Voter member : votes().members()) {
        String original = properties.getOrDefault(VOTES + member.id(), "" + member.votes());
        if (!original.equals("" + member.votes())) {
          setVotes(member.id(), original);
        }
      }
      if (!expected.equals("" + votes().expected())) {
        HostProgram.run(output, "corosync-quorumtool", "-e", expected);
      }
    }
    properties.keySet().stream()
        .filter(name -> name.startsWith(PREFIX))
        .forEach(name -> HostProgram.deletePacemakerProperty(output, name));
  }

  private void setVotes(long nodeId, String votes) {
    HostProgram.run(output, "corosync-quorumtool", "-n", String.valueOf(nodeId), "-v", votes);
  }

  private static CorosyncVotes votes() {
    return CorosyncVotes.parse(HostProgram.outputOf("corosync-quorumtool", "-s", "-p"));
  }

  private static Map<String, String> properties() {
    return Cibs.properties(PacemakerCluster.read().document());
  }
}
