package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Members;
import io.rulemaker.engine.control.Voters;
import io.rulemaker.engine.member.configuration.Replication;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.simulate.StatusDocument;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Changes the voters when members join, leave or are removed (L-33). Each change has two steps,
 * which are replicated like configuration changes. Until a quorum has the first step, a partition
 * needs a quorum of both the old and the new voters.
 */
final class VoterChanges {
  private final Core core;
  private final Term term;
  private final ControlLoop control;
  private final Replication replication;
  private final MemberChanges memberChanges;
  private List<String> present = List.of();
  private final List<Runnable> waiting = new ArrayList<>();
  private long sinceMs;

  VoterChanges(
      Core core,
      Term term,
      ControlLoop control,
      Replication replication,
      MemberChanges memberChanges) {
    this.core = core;
    this.term = term;
    this.control = control;
    this.replication = replication;
    this.memberChanges = memberChanges;
  }

  /** Performs the next step, if one is due; call periodically and after each change. */
  void reevaluate() {
    List<String> now = term.followers().names();
    if (!now.equals(present)) {
      present = now;
      sinceMs = core.nowMs();
    }
    if (term.hasConfirmedQuorum() && !replication.idle()) {
      return; // called again when that change completes
    }
    Voters wanted = term.hasConfirmedQuorum() ? wanted() : null;
    if (wanted != null) {
      replication.expect(wanted);
      return;
    }
    if (term.hasConfirmedQuorum()) {
      memberChanges.proceed();
    }
    List<Runnable> due = List.copyOf(waiting);
    waiting.clear();
    due.forEach(Runnable::run);
  }

  /** Runs a callback once no voter change is due, or immediately if none can be made. */
  void whenSettled(Runnable work) {
    waiting.add(work);
    reevaluate();
  }

  /** Returns the voters for the next step, or null if there is nothing to change. */
  private Voters wanted() {
    Voters voters = core.votes.voters();
    if (voters.before() != null) {
      return voters.settled();
    }
    Set<String> wanted =
        new TreeSet<>(core.votes.wanted(present, leaving(), core.nowMs() - sinceMs));
    wanted.removeAll(core.votes.members().names(Members.State.REMOVED));
    boolean more = core.votes.usesTwoNodeQuorum() && wanted.size() > 2;
    if (more) {
      Set<String> others = core.votes.established();
      others.removeIf(memberChanges::isDown); // such a member must see another one before it acts
      if (!present.containsAll(others)) {
        return null; // an absent member would assume that it has quorum alone
      }
    }
    if (wanted.size() % 2 == 0) { // an odd number of voters needs no witness for a majority
      Set<String> witnesses = witnesses(voters);
      boolean two = core.votes.members().twoNode() && wanted.size() == 2;
      if (two && witnesses.isEmpty() && !voters.memberNames().equals(wanted) && isPromised()) {
        return null; // both would have quorum alone, and no watchdog would reset either
      }
      wanted.addAll(witnesses);
    }
    if (wanted.isEmpty() || wanted.equals(voters.members())) {
      return null;
    }
    Voters changed = voters.beginChangeTo(wanted);
    // A change that the connected members cannot commit would block all other changes.
    return core.votes.enough(core.witness.with(present, term.epoch()), changed) ? changed : null;
  }

  /**
   * Returns the witness that should be a voter. It changes only while all members are connected,
   * because an absent member could still rely on the previous witness. It is also not removed while
   * a member promises to self-fence, which two members cannot do without a witness.
   */
  private Set<String> witnesses(Voters voters) {
    Set<String> before = new TreeSet<>(voters.members());
    before.removeIf(name -> !Voters.isWitness(name));
    Set<String> members = core.votes.established();
    if (before.isEmpty()) { // no member relies on an earlier witness
      members.removeAll(core.votes.members().names(Members.State.REMOVED));
    }
    Set<String> wanted = core.witness.voters(before);
    return present.containsAll(members) && !(wanted.isEmpty() && isPromised()) ? wanted : before;
  }

  private boolean isPromised() {
    Set<String> all = new TreeSet<>(core.votes.established());
    all.addAll(term.followers().names());
    all.removeAll(core.votes.members().names(Members.State.REMOVED));
    return all.stream().anyMatch(node -> control.controller().watchdogPromise(node).isPresent());
  }

  private Set<String> leaving() {
    Set<String> leaving = new HashSet<>();
    for (Element state : control.cib().child("status").children("node_state")) {
      String asked = StatusDocument.transientAttribute(state, "shutdown");
      if (asked != null && !asked.equals("0")) {
        leaving.add(state.get("uname"));
      }
    }
    return leaving;
  }
}
