package io.rulemaker.harness.sim;

import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.List;

/**
 * Connects the admin API to a simulated member for one operation. The API blocks, so each request
 * runs the simulation until the reply arrives. It must not be used from within a simulated event.
 */
final class SimulatedConnection implements LiveConnection {
  private static final long REPLY_TIMEOUT_MS = 4_000;

  /** The API sleeps in real time when it polls, so it gets few polls, far apart in virtual time. */
  private static final int MAX_POLLS = 4;

  private static final long POLL_INTERVAL_MS = 1_500;

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final StoredVersions versions;
  private final SimulatedMachine member;
  private Element lastCib;
  private int consecutiveQueries;
  private boolean accepted;

  SimulatedConnection(
      SimulatedOperator operator, StoredVersions versions, SimulatedMachine member) {
    this.cluster = member.cluster();
    this.operator = operator;
    this.versions = versions;
    this.member = member;
  }

  /** Forces a change through a member, and returns whether the cluster has acknowledged it. */
  static boolean apply(SimulatedOperator operator, SimulatedMachine member, Change change) {
    SimulatedConnection connection =
        new SimulatedConnection(operator, new StoredVersions(), member);
    try {
      new Admin(connection, OperatorSession.CALLER).apply(change, OperatorSession.FORCED);
    } catch (AdminException e) {
      member.cluster().trace().log("operator", () -> "the command failed: " + e.getMessage());
    }
    return connection.wasAccepted();
  }

  /** Returns whether the cluster has acknowledged a command other than a query. */
  boolean wasAccepted() {
    return accepted;
  }

  @Override
  public Reply ask(Command command) {
    if (command instanceof Command.GetVersions request) {
      return versions.read(member.name(), request.version());
    }
    if (command instanceof Command.GetWatchdog) {
      // The node service answers this, not the member. Simulated machines count as physical.
      return Reply.WatchdogStatus.disarmed("", List.of());
    }
    consecutiveQueries = command instanceof Command.Query ? consecutiveQueries + 1 : 0;
    if (consecutiveQueries > MAX_POLLS) {
      throw TIMEOUT.exception("The operator stopped waiting.");
    } else if (consecutiveQueries > 1) {
      cluster.pass(POLL_INTERVAL_MS);
    }
    Reply reply = exchange(command);
    accepted |= reply instanceof Reply.Done;
    if (reply instanceof Reply.State state) {
      lastCib = state.cib();
    }
    return reply;
  }

  private Reply exchange(Command command) {
    if (!member.serves()) {
      throw TIMEOUT.exception("The service on %s is not running.", member.name());
    }
    List<Reply> replies = new ArrayList<>();
    if (command instanceof Command.ChangeConfiguration change) {
      operator.submit(member, lastCib, change, replies::add);
    } else {
      operator.send(member, command, replies::add);
    }
    long untilMs = cluster.time().nowMs() + REPLY_TIMEOUT_MS;
    while (replies.isEmpty()) {
      if (!cluster.next(untilMs)) {
        throw TIMEOUT.exception("%s did not reply.", member.name());
      }
    }
    return replies.get(0);
  }
}
