package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.Members.State;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.scheduler.config.DiskHealth;
import io.rulemaker.scheduler.model.Holder;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes members while the cluster is running. A new member first becomes a follower and
 * then gets its vote ({@link VoterChanges}). A removed member first loses its vote, shuts down
 * gracefully, and is taken off the list once it is known to be running nothing. Changes in progress
 * are recorded in the configuration, so that the next leader can resume them.
 */
public final class MemberChanges {
  private static final String PEER_UNCERTAIN =
      "the members cannot be changed while the other member of this two-node cluster is"
          + " disconnected, because it may have quorum too; reconnect it, or power it off and run"
          + " 'rulemaker fence confirm NODE --force'";

  private final MemberView view;
  private final Quorum quorum;
  private final Term term;
  private final CommittedCib committed;
  private final LeaderController control;
  private final Replication replication;
  private final NodeRegistry registry;

  public MemberChanges(LeaderContext leader, Replication replication) {
    this.view = leader.member().view();
    this.quorum = leader.member().quorum();
    this.term = leader.term();
    this.committed = leader.committed();
    this.control = leader.control();
    this.replication = replication;
    this.registry = leader.registry();
  }

  public void add(List<Command.MemberAddress> addresses, Consumer<Reply> client) {
    Map<String, List<String>> wanted = new TreeMap<>();
    for (Command.MemberAddress member : addresses) {
      String name = member.node();
      wanted.put(name, member.addresses());
      if (!view.isMember(name) && isExecutor(name)) {
        String reason = "'%s' is an executor; shut it down, or give the member another name";
        client.accept(Reply.invalid(reason.formatted(name)));
        return;
      }
    }
    if (isPeerUncertain()) {
      client.accept(Reply.invalid(PEER_UNCERTAIN));
      return;
    }
    replication.changeMembers(
        members -> members.with(wanted), "members are " + wanted.keySet(), client);
  }

  /** Returns whether a disconnected peer may have quorum, and no fencing is going to end that. */
  private boolean isPeerUncertain() {
    return term.quorate() && !control.fences() && !replication.isSoleWriter();
  }

  /**
   * Returns whether a name belongs to an executor that may be running resources. A remote entry in
   * the node list is not sufficient, because a failed attempt to add the host as a member can leave
   * one behind. Such an entry must not block another attempt.
   */
  private boolean isExecutor(String name) {
    Element nodes = control.cib().getOrCreateChild("configuration").getOrCreateChild("nodes");
    boolean remote =
        nodes.children("node").stream()
            .anyMatch(node -> name.equals(node.get("uname")) && "remote".equals(node.get("type")));
    return term.followers().has(name) || (remote && registry.mayRunResources(name));
  }

  /** Starts removing a member, and replies to the client once the removal has started. */
  public void remove(String name, Consumer<Reply> client) {
    // Skip the checks without quorum, because the change is rejected anyway.
    String problem = term.quorate() ? removalProblem(name) : null;
    if (problem != null) {
      client.accept(Reply.invalid(problem));
      return;
    }
    String what = "member " + name + " is being removed";
    if (removals().contains(name)) {
      client.accept(new Reply.Done(what));
      return;
    }
    replication.changeMembers(
        members -> members.all().containsKey(name) ? members.withMemberRemoving(name) : members,
        what,
        client);
  }

  private @Nullable String removalProblem(String name) {
    Members members = quorum.members();
    if (!members.all().containsKey(name)) {
      return "'" + name + "' is not one of the members " + members.names();
    }
    for (String other : members.names(State.REMOVED)) {
      if (!other.equals(name)) {
        return "'" + other + "' is being removed; try again when that is done";
      }
    }
    if (isStateUncertain(name)) {
      return ("cannot verify that '%1$s' is down, so it may be running resources; power it off,"
              + " then run 'rulemaker fence confirm %1$s --force'")
          .formatted(name);
    }
    if (isPeerUncertain()) {
      return PEER_UNCERTAIN;
    }
    Set<String> staying = members.without(name).names();
    for (String other : staying) {
      if (staying.size() > 1
          && !term.followers().has(other)
          && !MissedMembers.canRejoin(committed.cib(), other, staying, term.followers().names())) {
        return ("'%2$s' is disconnected and may know no up-to-date member other than '%1$s', so it"
                + " could not rejoin; reconnect or remove '%2$s' first")
            .formatted(name, other);
      }
    }
    Set<String> remaining = new TreeSet<>(quorum.voters().members());
    remaining.remove(name);
    Set<String> connected = new TreeSet<>(term.votesOf(term.followers().names()));
    connected.remove(name);
    Members voting = members.withVotersPromoted(quorum.voters().settled());
    if (members.twoNode()
        && remaining.size() <= 2
        && !voting.withMemberRemoving(name).isTwoNodeQuorum()
        && term.followers().has(name)
        && !connected.containsAll(remaining)) {
      return ("while '%1$s' shuts down, quorum requires both of %2$s, but one is disconnected;"
              + " reconnect it, or stop Rulemaker on '%1$s' first")
          .formatted(name, remaining);
    }
    Voters after = Voters.of(remaining, quorum.voters().options());
    if (quorum.counter().enough(connected, after)) {
      List<String> unwritable = NodeState.unwritable(control.cib(), connected);
      connected.removeAll(unwritable);
      return quorum.counter().enough(connected, after) ? null : DiskHealth.refusal(unwritable);
    }
    return ("without '%s' the connected members %s would have no quorum; reconnect or remove the"
            + " lost members first")
        .formatted(name, connected);
  }

  private boolean isStateUncertain(String name) {
    boolean leftResources = registry.guard().contact(name) == Holder.Contact.LEFT;
    return !term.followers().has(name) && (committed.nodes().get(name).mayRun() || leftResources);
  }

  /** Returns whether a member is being removed, is running nothing and is not a follower. */
  boolean isDown(String name) {
    return removals().contains(name) && !term.followers().has(name) && !isStateUncertain(name);
  }

  /**
   * Returns whether a member that is being removed is down and has lost its vote. Such a member
   * must not rejoin. Until it loses its vote it may rejoin, because quorum may depend on that vote.
   */
  public boolean isRemovalFinal(String name) {
    return isDown(name) && !quorum.voters().memberNames().contains(name);
  }

  public Collection<String> removals() {
    return quorum.members().names(State.REMOVED);
  }

  /**
   * Advances the removal of a member. Call only when no voter change is in progress.
   *
   * @return an event that asks the controller to shut the member down, if it is a follower and is
   *     not already shutting down, or to release its shutdown locks once it is down; otherwise
   *     empty
   */
  public Optional<Event> advanceRemoval(String name) {
    if (quorum.voters().memberNames().contains(name)) {
      return Optional.empty(); // The member's vote is still expected.
    }
    if (term.followers().isIntroduced(name) && !control.nodesShuttingDown().contains(name)) {
      return Optional.of(new Event.ShutdownRequested(name));
    }
    if (isDown(name) && !registry.guard().isMigratingTo(name)) {
      if (NodeState.of(control.cib(), name).holdsShutdownLocks()) {
        return Optional.of(new Event.HistoryCleared(null, name, false));
      }
      String what = "member " + name + " was removed";
      replication.changeMembers(
          all -> all.all().size() > 1 ? all.without(name) : all, what, reply -> {});
    }
    return Optional.empty();
  }
}
