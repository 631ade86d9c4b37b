package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Members;
import io.rulemaker.engine.control.Members.State;
import io.rulemaker.engine.control.Voters;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.Reply.Kind;
import io.rulemaker.engine.member.configuration.Replication;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.simulate.StatusDocument;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Adds and removes members while the cluster is running. A new member first becomes a follower and
 * then gets its vote ({@link VoterChanges}). A removed member first loses its vote, shuts down
 * gracefully, and is taken off the list once it is known to be running nothing. Changes in progress
 * are recorded in the configuration, so that the next leader can resume them.
 */
final class MemberChanges {
  private final Core core;
  private final Term term;
  private final ControlLoop control;
  private final Replication replication;
  private final NodeRegistry registry;
  private final RegisteredExecutors executors;

  MemberChanges(
      Core core,
      Term term,
      ControlLoop control,
      Replication replication,
      NodeRegistry registry,
      RegisteredExecutors executors) {
    this.core = core;
    this.term = term;
    this.control = control;
    this.replication = replication;
    this.registry = registry;
    this.executors = executors;
  }

  /** Adds members or changes their addresses. */
  void add(List<Command.Place> places, Consumer<Reply> client) {
    Map<String, List<String>> wanted = new TreeMap<>();
    for (Command.Place place : places) {
      String name = place.node();
      wanted.put(name, place.addresses());
      if (!core.votes(name) && isExecutor(name)) {
        client.accept(
            new Reply.Refused(
                Kind.INVALID,
                "[" + name + "] is an executor; let it leave, or give the member another name"));
        return;
      }
    }
    replication.changeMembers(
        members -> members.with(wanted), "members are " + wanted.keySet(), client);
  }

  /**
   * Returns whether a name belongs to an executor that may be running resources. Being listed as a
   * node is not sufficient: a host that was added as a member and became a follower may be running
   * resources even though that change was lost, and it can be added again.
   */
  private boolean isExecutor(String name) {
    Element nodes = control.cib().getOrCreateChild("configuration").getOrCreateChild("nodes");
    boolean remote =
        nodes.children("node").stream()
            .anyMatch(node -> name.equals(node.get("uname")) && "remote".equals(node.get("type")));
    return executors.has(name) || (remote && registry.mayRunResources(name));
  }

  /** Starts removing a member, and replies to the client once the removal has started. */
  void remove(String name, Consumer<Reply> client) {
    String obstacle =
        term.quorate() ? obstacle(name) : null; // without quorum, the change is rejected anyway
    if (obstacle != null) {
      client.accept(new Reply.Refused(Kind.INVALID, obstacle));
      return;
    }
    String what = "member " + name + " is being removed";
    if (core.votes.members().names(State.REMOVED).contains(name)) {
      client.accept(new Reply.Done(what));
      return;
    }
    replication.changeMembers(
        members -> members.all().containsKey(name) ? members.withMemberRemoving(name) : members,
        what,
        client);
  }

  private String obstacle(String name) {
    Members members = core.votes.members();
    if (!members.all().containsKey(name)) {
      return "[" + name + "] is none of the members " + members.names();
    }
    for (String other : members.names(State.REMOVED)) {
      if (!other.equals(name)) {
        return "[" + other + "] is being removed; try again when that is done";
      }
    }
    if (isStateUncertain(name)) {
      return "it is not known whether ["
          + name
          + "] is down, and its resources may run there; switch it off, and say so by 'rulemaker"
          + " fence confirm "
          + name
          + "'";
    }
    Set<String> rest = new TreeSet<>(core.votes.voters().members());
    rest.remove(name);
    Set<String> here = new TreeSet<>(core.witness.with(term.followers().names(), term.epoch()));
    here.remove(name);
    return core.votes.enough(here, new Voters(rest, null))
        ? null
        : "without ["
            + name
            + "] the members in touch "
            + here
            + " would have no quorum; bring others back first, or remove those that are lost";
  }

  private boolean isStateUncertain(String name) {
    return !term.followers().has(name) && replication.named().contains(name);
  }

  /** Returns whether a member is being removed, is running nothing and is not a follower. */
  boolean isDown(String name) {
    return core.votes.members().names(State.REMOVED).contains(name)
        && !term.followers().has(name)
        && !isStateUncertain(name);
  }

  /**
   * Returns whether a removed member only remains to be taken off the list and must not rejoin.
   * While its vote is still expected, the other members may need it.
   */
  boolean isOver(String name) {
    return isDown(name) && !core.votes.voters().memberNames().contains(name);
  }

  /** Advances each pending removal; call only when no voter change is in progress. */
  void proceed() {
    Members members = core.votes.members();
    Collection<String> leaving = members.names(State.REMOVED);
    for (String name : leaving) {
      String instance = term.followers().instance(name);
      if (core.votes.voters().memberNames().contains(name)) {
        continue; // its vote is still expected
      }
      if (term.followers().isIntroduced(name) && !isShuttingDown(name)) {
        control.take(new Event.ShutdownRequested(name));
      } else if (instance == null && !isStateUncertain(name)) {
        String what = "member " + name + " was removed";
        replication.changeMembers(
            all -> all.all().size() > 1 ? all.without(name) : all, what, reply -> {});
      }
    }
  }

  /**
   * Returns whether the node's shutdown has been requested. The request is lost whenever the node
   * restarts or is fenced, and must then be repeated.
   */
  private boolean isShuttingDown(String name) {
    return control.cib().child("status").children("node_state").stream()
        .filter(state -> name.equals(state.get("uname")))
        .map(state -> StatusDocument.transientAttribute(state, "shutdown"))
        .anyMatch(requested -> requested != null && !requested.equals("0"));
  }
}
