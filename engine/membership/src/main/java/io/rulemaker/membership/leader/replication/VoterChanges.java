package io.rulemaker.membership.leader.replication;

import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.Voters;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.QuorumFiles;
import io.rulemaker.membership.lease.Term;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Changes the voters when members join, leave or are removed (L-33). Each change is replicated in
 * two steps. The first step records both the old and the new voters, so that a partition needs a
 * quorum of each. The second step drops the old voters.
 */
public final class VoterChanges {
  private final LocalNode self;
  private final Quorum quorum;
  private final WitnessVote witness;
  private final Term term;
  private final LeaderController control;
  private final FencingCoordinator fencings;
  private final Replication replication;
  private final NodeRegistry registry;
  private final MemberChanges memberChanges;
  private final QuorumFiles files;
  private List<String> present = List.of();

  private long sinceMs;

  public VoterChanges(LeaderContext leader, Replication replication, MemberChanges memberChanges) {
    this.self = leader.member().self();
    this.quorum = leader.member().quorum();
    this.witness = leader.member().witness();
    this.term = leader.term();
    this.control = leader.control();
    this.fencings = leader.fencings();
    this.replication = replication;
    this.registry = leader.registry();
    this.memberChanges = memberChanges;
    this.files = leader.files();
  }

  /**
   * Starts the next step, if one is due; call periodically and after each change.
   *
   * @return true if a configuration change is in progress; this method is called again when that
   *     change completes
   */
  public boolean advance() {
    List<String> followers = term.followers().names();
    if (!followers.equals(present)) {
      present = followers;
      sinceMs = self.nowMs();
    }
    if (!term.hasConfirmedQuorum()) {
      return false;
    }
    if (!replication.idle() || mustKeepWitness()) {
      return true;
    }
    Voters wanted = wanted();
    if (wanted != null) {
      replication.changeVoters(wanted);
    }
    return wanted != null;
  }

  /**
   * Returns whether the change in progress must stay incomplete for now. The shorter watchdog wait
   * of two members with a witness is safe only while every quorum needs the leader or the witness.
   */
  private boolean mustKeepWitness() {
    Voters voters = quorum.voters();
    return voters.before() != null
        && voters.includesWitness()
        && !fencings.watchdogTargets().isEmpty();
  }

  /** Returns the voters for the next step, or null if there is nothing to change. */
  private @Nullable Voters wanted() {
    Voters voters = quorum.voters();
    if (voters.before() != null) {
      return voters.settled();
    }
    if (voters.options().provisional()) {
      return files
          .agreedOptions()
          .map(options -> voters.beginChangeTo(voters.members(), options))
          .filter(replication::canCommit)
          .orElse(null);
    }
    Set<String> wanted =
        new TreeSet<>(
            quorum.counter().wanted(present, control.nodesShuttingDown(), self.nowMs() - sinceMs));
    wanted.removeAll(quorum.members().names(Members.State.REMOVED));
    boolean outgrowsTwoNodeQuorum = quorum.counter().usesTwoNodeQuorum() && wanted.size() > 2;
    if (outgrowsTwoNodeQuorum) {
      Set<String> others = quorum.counter().established();
      // A member that is known to be down cannot claim two-node quorum later.
      others.removeIf(memberChanges::isDown);
      if (!present.containsAll(others)) {
        return null; // An absent member would still assume that it has quorum alone.
      }
    }
    if (wanted.size() % 2 == 0) { // Only an even number of voters needs a witness to break ties.
      Set<String> witnesses = witnesses(voters);
      boolean twoNode = quorum.members().twoNode() && wanted.size() == 2;
      if (twoNode && witnesses.isEmpty() && !voters.memberNames().equals(wanted) && isPromised()) {
        // Keep the current voters. Shrinking to two would enable two-node quorum, under which an
        // isolated member keeps its quorum and is never reset by its watchdog.
        return null;
      }
      wanted.addAll(witnesses);
    }
    Set<String> staying = new TreeSet<>(quorum.members().names());
    staying.removeAll(quorum.members().names(Members.State.REMOVED));
    // A later member of the same name must not inherit the votes of a removed one.
    QuorumOptions options = voters.options().limitedTo(staying);
    if (wanted.isEmpty() || (wanted.equals(voters.members()) && options.equals(voters.options()))) {
      return null;
    }
    Voters changed = voters.beginChangeTo(wanted, options);
    // Skip a change that the connected members cannot commit, because it would block all others.
    return replication.canCommit(changed) ? changed : null;
  }

  /**
   * Returns the witness that should be a voter. The witness is changed only while all members are
   * connected, because an absent member could still rely on the previous witness. The witness is
   * not removed while any member promises to self-fence, because two members need a witness for
   * watchdog fencing.
   */
  private Set<String> witnesses(Voters voters) {
    Set<String> before = new TreeSet<>(voters.members());
    before.removeIf(name -> !Voters.isWitness(name));
    Set<String> members = quorum.counter().established();
    // When adding the first witness, do not wait for members that are being removed.
    if (before.isEmpty()) {
      members.removeAll(quorum.members().names(Members.State.REMOVED));
    }
    Set<String> wanted = witness.voters(before);
    return present.containsAll(members) && !(wanted.isEmpty() && isPromised()) ? wanted : before;
  }

  private boolean isPromised() {
    Set<String> all = new TreeSet<>(quorum.counter().established());
    all.addAll(term.followers().names());
    all.removeAll(quorum.members().names(Members.State.REMOVED));
    return all.stream().anyMatch(node -> registry.recordOf(node).watchdog() != null);
  }
}
