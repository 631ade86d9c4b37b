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
 * The copies of a leader's newest document on the disks of its followers, its own included. Each
 * follower gets the document again until it has stored it.
 */
public final class Copies {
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

  /** The nodes that could not store a document. */
  private final Set<String> behind = new HashSet<>();

  /**
   * Begins without a document.
   *
   * @param notes takes texts for the operator
   * @param whenStored is called when one more disk has a document that is not in force yet
   */
  Copies(Core core, long epoch, Followers followers, Consumer<String> notes, Runnable whenStored) {
    this.core = core;
    this.epoch = epoch;
    this.followers = followers;
    this.notes = notes;
    this.whenStored = whenStored;
  }

  /** Sends a new document to all followers. */
  void send(Element cib) {
    newest = new Replicate(epoch, ++numbers, epoch, cib);
    committed = false;
    sentMs = core.nowMs();
    storedBy.clear();
    store();
    core.out.sendAll(followers.others(), newest);
  }

  /** Takes the document in force as the newest one; no other document is under way. */
  void inForce(MemberDocument document) {
    newest = new Replicate(epoch, ++numbers, document.writtenIn(), document.cib());
    committed = true;
    storedBy.clear();
  }

  /** The nodes that have the newest document on disk, as far as they have said so. */
  Set<String> storedBy() {
    return storedBy;
  }

  private void store() {
    Replicate copy = newest;
    core.disk.keep(
        copy.writtenIn(), copy.cib(), problem -> storedBy(core.node(), copy.number(), problem));
  }

  /** Takes a node's answer that it has stored a document, or could not. */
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

  /** Sends the document again to followers that could not store it or did not answer. */
  public void repeat() {
    behind.retainAll(followers.names());
    if (!committed && core.nowMs() - sentMs >= core.leaseMs()) {
      // A node that did not follow yet when the message came has dropped it.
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

  /** Sends the document to a new follower, unless that has the one in force. */
  public void bringUpToDate(String node, DocumentOrder has) {
    MemberDocument document = new MemberDocument(0, newest.writtenIn(), newest.cib());
    if (!committed || has.compareTo(DocumentOrder.of(document)) != 0) {
      core.out.send(node, newest);
    }
  }
}
