package io.rulemaker.membership.leader.registry;

import io.rulemaker.membership.NodeRecord;
import java.util.List;

/**
 * The versions of one node's record, which tell what a future leader is certain to know.
 *
 * @param current the leader's own version
 * @param stored the committed version, and that of any change which is being replicated
 * @param commit the leader's progress in this term
 */
public record RecordVersions(NodeRecord current, List<NodeRecord> stored, Commit commit) {

  /**
   * What a leader can know about the stored versions.
   *
   * @param writtenInTerm whether it has committed a CIB in its own term
   * @param twoNode whether two-node quorum applies
   */
  public record Commit(boolean quorate, boolean writtenInTerm, boolean twoNode) {}

  /**
   * Returns whether every future leader will know that the node may run resources. That needs a
   * commit in this term, because an earlier leader may have partially replicated a newer CIB. With
   * {@code two_node}, a member receives every such CIB before it can have quorum alone.
   */
  public boolean isRecorded() {
    if (!commit.quorate) {
      // Nothing can be committed. If the record is outdated, this incarnation was fenced by a
      // device, or its own activation rule rejects the action.
      return stored.stream().allMatch(it -> it.mayRun() && it.isIncarnationOf(current.instance()));
    }
    return (commit.writtenInTerm || commit.twoNode)
        && stored.stream().allMatch(it -> it.covers(current));
  }

  /** Returns whether every future leader will see that it has left, and what it left running. */
  public boolean isLeaveRecorded() {
    return commit.writtenInTerm
        && stored.stream()
            .allMatch(it -> !it.mayRun() && it.leftRunning().equals(current.leftRunning()));
  }

  /** Returns whether every future leader will see the node as fenced, if this one does. */
  boolean isFencingRecorded() {
    return !current.fenced() || stored.stream().allMatch(NodeRecord::fenced);
  }
}
