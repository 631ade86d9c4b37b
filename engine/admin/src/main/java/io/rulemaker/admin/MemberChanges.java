package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;
import static io.rulemaker.admin.common.AdminException.Kind.UNCONFIRMED;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.config.ClusterProperties;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;

/** Changes to the cluster membership and to the witness. */
public final class MemberChanges {
  private static final String WITNESS_PROPERTY = "witness";
  private static final int WITNESS_TIMEOUT_SECONDS = 20;
  private static final int QUORUM_TIMEOUT_SECONDS = 60;

  private MemberChanges() {}

  /** Adds members. Each gets its vote once its service is running. */
  public static Change add(List<Command.MemberAddress> members) {
    return context -> {
      context.connection().ask(new Command.AddMembers(members), Reply.Done.class);
      for (Command.MemberAddress member : members) {
        context.completed(
            "Added member " + member.node() + "; it gets a vote when its service is running");
      }
    };
  }

  /** Changes the addresses of existing members. */
  public static Change setAddresses(List<Command.MemberAddress> members) {
    return context -> {
      Map<String, List<String>> current =
          Members.of(context.state().cib()).map(Members::addresses).orElse(Map.of());
      Set<String> existing = new TreeSet<>(current.keySet());
      for (Command.MemberAddress member : members) {
        if (!existing.contains(member.node())) {
          throw INVALID_ARGUMENT.exception(
              "'%s' is not one of the members %s. Add it with 'rulemaker cluster invite'.",
              member.node(), existing);
        }
      }
      context.connection().ask(new Command.AddMembers(members), Reply.Done.class);
      for (Command.MemberAddress member : members) {
        if (member.addresses().equals(current.get(member.node()))) {
          context.note(
              "Nothing to change: %s has the addresses %s."
                  .formatted(member.node(), member.addresses()));
        } else {
          context.completed(
              "Set the addresses of %s to %s; they take effect when its service restarts"
                  .formatted(member.node(), member.addresses()));
        }
      }
    };
  }

  /** Moves all resources off a node and stops its service. Ending the quorum requires force. */
  public static Change leave(String node) {
    return context -> {
      Command forced = new Command.SubmitEvent(new Event.ShutdownRequested(node));
      Reply reply =
          context.connection().ask(context.options().force() ? forced : new Command.Leave(node));
      if (reply instanceof Reply.Refused refused && refused.isRefused(Reply.Kind.NO_QUORUM)) {
        throw UNCONFIRMED.exception(
            "Without %s, the other nodes would lose quorum: their resources may stop, and watchdogs"
                + " may reset them. Cause: %s. Alternatively, stop all nodes"
                + " with 'rulemaker cluster stop --all', or confirm with --force.",
            node, refused.text());
      }
      if (reply instanceof Reply.Refused refused) {
        throw TRY_AGAIN.exception(refused.text());
      }
      context.completed(node + " will leave the cluster once its resources have moved.");
    };
  }

  /** Stops all managed resources and all node services, and waits until the local one exits. */
  public static Change stopCluster() {
    return context -> {
      context.connection().ask(new Command.StopCluster(), Reply.Done.class);
      if (!ConvergenceWaiter.poll(context.options().timeoutSeconds(), () -> hasStopped(context))) {
        throw TIMEOUT.exception(
            "Timed out: the cluster is still stopping. See 'rulemaker status' for the reason.");
      }
      context.completed(
          "Shut down the connected nodes; the local service has exited. Unmanaged resources keep running.");
    };
  }

  /** Returns whether the service has exited. Repeats the request for nodes that have joined. */
  private static boolean hasStopped(ChangeContext context) {
    try {
      if (NodeState.all(context.state().cib()).stream()
          .filter(NodeState::hasJoined)
          .anyMatch(node -> node.attribute("shutdown") == null)) {
        context.connection().ask(new Command.StopCluster());
      }
      return false;
    } catch (AdminException e) {
      if (e.getCause() != null && e.getCause().getCause() instanceof InterruptedIOException) {
        throw e; // The service hangs.
      }
      return e.kind() == AdminException.Kind.UNREACHABLE;
    }
  }

  /**
   * Removes a member and waits until it has left.
   *
   * @param keepConfiguration whether its attributes and constraints remain for a replacement host
   */
  public static Change remove(String node, boolean keepConfiguration) {
    return context -> {
      context.rejectUndoDelay();
      if (node.equals(context.state().node())) {
        throw INVALID_ARGUMENT.exception(
            "Cannot remove the local member '%s'. Run the command on another host.", node);
      }
      if (context.options().dryRun()) {
        context.submit(new Command.RemoveMember(node), "Removed member " + node);
        return;
      }
      requestRemoval(context, node, true);
      context.note("Removing " + node + ": waiting for its resources to move away");
      awaitRemoval(context, node);
      Reply.State state = context.state();
      boolean needsBoth =
          Members.of(state.cib())
              .filter(all -> all.names().size() == 2 && !all.twoNode())
              .isPresent();
      if (needsBoth && witness(state).isEmpty()) {
        context.note(
            "Quorum now requires both remaining members. To tolerate the failure of one, run"
                + " 'rulemaker cluster witness add HOST', or with fence devices 'rulemaker cluster quorum two_node=true'.");
      }
      if (!keepConfiguration) {
        deleteConfiguration(context, node);
      }
    };
  }

  private static void awaitRemoval(ChangeContext context, String node) {
    int timeoutSeconds = context.options().timeoutSeconds();
    if (!ConvergenceWaiter.poll(timeoutSeconds, () -> requestRemoval(context, node, false))) {
      throw TIMEOUT.exception(
          "Timed out: %s has not left the cluster yet. See 'rulemaker status' for the reason.",
          node);
    }
    context.completed("Removed member " + node);
  }

  private static void deleteConfiguration(ChangeContext context, String node) throws EditException {
    if (Cibs.nodeNames(context.state().cib()).contains(node)) {
      context
          .dependOnWholeConfiguration()
          .edit(
              (edit, current) -> {
                edit.deleteNode(node);
                return "Deleted the configuration of " + node;
              });
    }
  }

  private static boolean isMember(ChangeContext context, String node) {
    return Members.of(context.state().cib()).filter(all -> all.names().contains(node)).isPresent();
  }

  /**
   * Requests the removal of a member, and returns true if the removal is complete. The caller must
   * repeat the request until it is, because a leader change can drop the request.
   */
  private static boolean requestRemoval(ChangeContext context, String node, boolean first) {
    Reply reply = context.connection().ask(new Command.RemoveMember(node));
    if (reply.isRefused(Reply.Kind.NO_LEADER)) {
      return false;
    }
    boolean removed = !first && !isMember(context, node);
    if (!removed && !(reply instanceof Reply.Done)) {
      throw AdminException.of(reply);
    }
    return removed;
  }

  /**
   * Sets the witness and waits until it has a vote.
   *
   * @param lookUp a function that takes the number of members and returns the witness's address and
   *     certificate
   */
  public static Change addWitness(IntFunction<String> lookUp) {
    return context -> {
      Reply.State before = context.state();
      String witness = lookUp.apply(memberNames(before).size());
      if (!witness.equals(
          ClusterProperties.of(before.cib(), Cibs.nowSeconds()).value(WITNESS_PROPERTY))) {
        requireAllConnected(before);
      }
      context
          .dependOnWholeConfiguration()
          .edit(
              (edit, state) -> {
                edit.property(WITNESS_PROPERTY, witness);
                return "Set the witness to " + witness;
              });
      if (context.options().dryRun()) {
        return;
      }
      if (!ConvergenceWaiter.poll(
          WITNESS_TIMEOUT_SECONDS,
          () -> witness(context.state()).filter(PeerLink::up).isPresent())) {
        throw TIMEOUT.exception(
            "The witness has no vote yet: %s",
            witness(context.state()).map(PeerLink::obstacle).orElse("no member has contacted it"));
      }
      context.note("The witness has a vote: after a network partition, one side keeps quorum.");
    };
  }

  public static Change removeWitness() {
    return context -> {
      int members = requireAllConnected(context.state());
      if (members == 2) {
        context.note(
            "Without a witness, two members cannot use watchdog fencing and need fence devices.");
      } else if (members % 2 == 0) {
        context.note(
            "Without a witness, %s of the %s members are no majority, so the loss of a room with half of them can stop all services."
                .formatted(members / 2, members));
      }
      context
          .dependOnWholeConfiguration()
          .edit(
              (edit, state) -> {
                edit.property(WITNESS_PROPERTY, null);
                return "Removed the witness";
              });
    };
  }

  /**
   * Returns the number of members. Fails if any member is disconnected, because that member would
   * keep using the old witness.
   */
  private static int requireAllConnected(Reply.State state) {
    List<String> members = memberNames(state);
    List<String> missing =
        members.stream().filter(member -> !state.members().contains(member)).toList();
    if (!missing.isEmpty()) {
      throw TRY_AGAIN.exception(
          "Cannot change the witness: all members must be connected. Disconnected: %s.",
          String.join(", ", missing));
    }
    return members.size();
  }

  private static List<String> memberNames(Reply.State state) {
    return Cibs.nodes(state.cib()).stream()
        .filter(node -> !"remote".equals(node.get("type")))
        .map(node -> node.get("uname"))
        .toList();
  }

  private static Optional<PeerLink> witness(Reply.State state) {
    return state.links().stream().filter(link -> link.node().equals(PeerLink.WITNESS)).findFirst();
  }

  /**
   * Restores quorum after most members have lost their data. Requires the force option.
   *
   * @param lost the members that are permanently lost, and are removed
   */
  public static Change recover(List<String> lost) {
    return context -> {
      Reply.State state = context.state();
      if (state.quorate()) {
        throw INVALID_INPUT.exception(
            lost.isEmpty()
                ? "Cannot recover: the cluster has quorum, and restored members catch up automatically."
                : "Cannot recover: the cluster has quorum. Remove a lost member with 'rulemaker fence confirm NODE --force' and 'rulemaker cluster remove NODE'.");
      }
      if (!context.options().force()) {
        throw UNCONFIRMED.exception(
            "This would continue from configuration version %s with the members %s, %sand discard all"
                + " later changes. Make sure that every other member is powered off, then confirm"
                + " with --force.",
            CibVersion.of(state.cib()).configuration(),
            state.members(),
            lost.isEmpty() ? "" : "remove " + lost + " permanently, ");
      }
      context.completed(
          context.connection().ask(new Command.Recover(lost), Reply.Done.class).text());
      if (!ConvergenceWaiter.poll(QUORUM_TIMEOUT_SECONDS, () -> context.state().quorate())) {
        throw TIMEOUT.exception(
            "The cluster has no quorum yet. Run 'rulemaker status' to see which members it"
                + " waits for.");
      }
      context.note("The cluster has quorum.");
      for (String node : new TreeSet<>(lost)) {
        if (isMember(context, node)) {
          context.connection().ask(new Command.ConfirmDown(node));
        }
        awaitRemoval(context, node);
        deleteConfiguration(context, node);
      }
    };
  }
}
