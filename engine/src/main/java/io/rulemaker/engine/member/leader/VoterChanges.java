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
 * Changes the voters when members come, leave, or are removed (L-33). Each change has two steps,
 * which are replicated like changes of the configuration. Until a quorum knows the first one, a
 * partition needs the votes of before and of after.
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

  /** Takes the next step, if one is due; to be called regularly, and after each change. */
  void consider() {
    List<String> now = term.followers().names();
    if (!now.equals(present)) {
      present = now;
      sinceMs = core.nowMs();
    }
    if (term.surelyQuorate() && !replication.idle()) {
      return; // called again when that change is done
    }
    Voters wanted = term.surelyQuorate() ? wanted() : null;
    if (wanted != null) {
      replication.expect(wanted);
      return;
    }
    if (term.surelyQuorate()) {
      memberChanges.proceed();
    }
    List<Runnable> due = List.copyOf(waiting);
    waiting.clear();
    due.forEach(Runnable::run);
  }

  /** Runs work once no change of the votes is due, or at once if none can be made. */
  void whenSettled(Runnable work) {
    waiting.add(work);
    consider();
  }

  /** The next step; null if there is nothing to change. */
  private Voters wanted() {
    Voters voters = core.votes.voters();
    if (voters.before() != null) {
      return voters.settled();
    }
    Set<String> wanted =
        new TreeSet<>(core.votes.wanted(present, leaving(), core.nowMs() - sinceMs));
    wanted.removeAll(core.votes.members().names(Members.State.REMOVED));
    boolean more = core.votes.oneOfTwo() && wanted.size() > 2;
    if (more) {
      Set<String> others = core.votes.established();
      others.removeIf(memberChanges::isDown); // such a member has to see another one before it acts
      if (!present.containsAll(others)) {
        return null; // a member that is away would believe that it is quorate alone
      }
    }
    if (wanted.size() % 2 == 0) { // an odd number has a majority without a witness
      Set<String> witnesses = witnesses(voters);
      boolean two = core.votes.members().twoNode() && wanted.size() == 2;
      if (two && witnesses.isEmpty() && !voters.memberNames().equals(wanted) && isPromised()) {
        return null; // both would be quorate alone, and no watchdog would reset one
      }
      wanted.addAll(witnesses);
    }
    if (wanted.isEmpty() || wanted.equals(voters.members())) {
      return null;
    }
    Voters changed = voters.changedTo(wanted);
    // A change that the members in touch cannot bring into force would hold up all others.
    return core.votes.enough(core.witness.with(present, term.epoch()), changed) ? changed : null;
  }

  /**
   * The witness that is to have a vote. It changes only while all members are in touch, because one
   * that is away could rely on the previous witness. And it is not taken away while a member
   * promises that its watchdog resets it: two members without a witness cannot promise that.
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
