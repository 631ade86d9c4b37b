package io.rulemaker.engine.member.configuration;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberMessage.Replicate;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.lease.Followers;
import io.rulemaker.engine.port.MemberDocument;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Replicates the leader's newest CIB to the disks of its followers and to its own. The CIB is
 * resent to each follower until that follower has persisted it.
 */
public final class ReplicationProgress {
  private final Core core;
  private final long epoch;
  private final Followers followers;
  private final Consumer<String> notes;
  private final Runnable whenStored;

  private Replicate newest;

  /** Whether the newest document is committed, so that no response is awaited. */
  private boolean committed;

  private long numbers;
  private long sentMs;
  private final Set<String> storedBy = new HashSet<>();

  /** The nodes that failed to persist a CIB. */
  private final Set<String> behind = new HashSet<>();

  /**
   * Creates an instance with no CIB yet.
   *
   * @param notes receives messages for the operator
   * @param whenStored called each time another node has persisted the uncommitted CIB
   */
  ReplicationProgress(
      Core core, long epoch, Followers followers, Consumer<String> notes, Runnable whenStored) {
    this.core = core;
    this.epoch = epoch;
    this.followers = followers;
    this.notes = notes;
    this.whenStored = whenStored;
  }

  /** Persists a new CIB locally and sends it to all followers. */
  void send(Element cib) {
    newest = new Replicate(epoch, ++numbers, epoch, cib);
    committed = false;
    sentMs = core.nowMs();
    storedBy.clear();
    store();
    core.out.sendAll(followers.others(), newest);
  }

  /** Records the committed CIB as the newest one; no other is being replicated. */
  void inForce(MemberDocument document) {
    newest = new Replicate(epoch, ++numbers, document.writtenIn(), document.cib());
    committed = true;
    storedBy.clear();
  }

  /** Returns the nodes that have acknowledged persisting the newest CIB. */
  Set<String> storedBy() {
    return storedBy;
  }

  /** Returns the nodes whose last attempt to persist a CIB failed. */
  Set<String> failing() {
    return behind;
  }

  private void store() {
    Replicate copy = newest;
    core.disk.keep(
        copy.writtenIn(), copy.cib(), problem -> storedBy(core.node(), copy.number(), problem));
  }

  /** Handles a node's report that it persisted a CIB, or failed to. */
  public void storedBy(String node, long number, String problem) {
    if (problem != null) {
      if (behind.add(node)) {
        notes.accept(node + " could not store the configuration: " + problem);
      }
      return;
    }
    behind.remove(node);
    if (!committed && newest.number() == number) {
      storedBy.add(node);
      whenStored.run();
    }
  }

  /** Resends the CIB to followers that failed to persist it or did not respond. */
  public void repeat() {
    behind.retainAll(followers.names());
    if (!committed && core.nowMs() - sentMs >= core.leaseMs()) {
      // A node that was not yet a follower when the message arrived has dropped it.
      sentMs = core.nowMs();
      for (String node : followers.others()) {
        if (!storedBy.contains(node) && !behind.contains(node)) {
          core.out.send(node, newest);
        }
      }
    }
    for (String node : List.copyOf(behind)) {
      if (node.equals(core.node())) {
        store();
      } else {
        core.out.send(node, newest);
      }
    }
  }

  /**
   * Sends the newest CIB to a new follower, unless it is committed and the follower already has it.
   */
  public void sendCibIfStale(String node, DocumentOrder has) {
    MemberDocument document = new MemberDocument(0, newest.writtenIn(), newest.cib());
    if (!committed || has.compareTo(DocumentOrder.of(document)) != 0) {
      core.out.send(node, newest);
    }
  }
}
