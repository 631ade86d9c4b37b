package io.rulemaker.engine.member.core;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.port.MemberDocument;
import java.util.ArrayList;
import java.util.List;

/**
 * A member's persistent state. Only one write is in progress at a time; changes made during a write
 * are batched into the next one.
 */
public final class Disk {
  private final Outbox out;
  private MemberDocument durable;
  private MemberDocument wanted;
  private MemberDocument underWay;
  private List<Waiting> waiting = new ArrayList<>();
  private List<Waiting> writing = new ArrayList<>();
  private long tickets;

  /** Whether the highest promise is a vote, which is withdrawn if it cannot be written. */
  private boolean voting;

  /** A callback for the result of a write. */
  public interface Waiting {
    /**
     * Called when the write has completed or failed.
     *
     * @param problem why it failed; null on success
     */
    void done(String problem);
  }

  public Disk(Outbox out, MemberDocument document) {
    this.out = out;
    this.durable = document;
    this.wanted = document;
  }

  /** Returns the most recently submitted state, whether or not it has been persisted. */
  public MemberDocument wanted() {
    return wanted;
  }

  /** Returns the persisted state. */
  public MemberDocument durable() {
    return durable;
  }

  /** Returns the highest promised epoch. It is binding immediately, even before it is persisted. */
  public long promised() {
    return wanted.promised();
  }

  /** Returns the version of the persisted CIB. */
  public DocumentOrder version() {
    return DocumentOrder.of(durable);
  }

  /** Returns whether this member has no vote because its disk was empty or restored. */
  public boolean isRecovering() {
    return durable.recovering();
  }

  /** Returns whether a write is in progress. */
  public boolean isBusy() {
    return underWay != null;
  }

  /** Promises to reject all epochs lower than the given one, and persists the promise. */
  public void promise(long epoch, Waiting whenDone) {
    Invariant.holds(epoch >= wanted.promised(), "no epoch is promised after a higher one");
    out.add(new MemberOutput.Obey(epoch));
    keep(wanted.withPromise(epoch), whenDone);
  }

  /**
   * Persists a vote in an epoch. Unlike a {@link #promise}, it is withdrawn if the write fails: no
   * other node relies on it yet, and it would make this member reject the current leader.
   */
  public void vote(long epoch, Waiting whenDone) {
    Invariant.holds(epoch >= wanted.promised(), "no epoch is promised after a higher one");
    voting = true;
    keep(wanted.withPromise(epoch), whenDone);
  }

  /** Persists a configuration; the caller must not modify it afterwards. */
  public void keep(long writtenIn, Element cib, Waiting whenDone) {
    keep(new MemberDocument(wanted.promised(), writtenIn, cib, wanted.recovering()), whenDone);
  }

  /** Persists that this member has caught up, so that its vote counts again. */
  public void endRecovery(Waiting whenDone) {
    keep(new MemberDocument(wanted.promised(), wanted.writtenIn(), wanted.cib()), whenDone);
  }

  private void keep(MemberDocument document, Waiting whenDone) {
    wanted = document;
    waiting.add(whenDone);
    if (underWay == null) {
      write();
    }
  }

  private void write() {
    underWay = wanted;
    writing = waiting;
    waiting = new ArrayList<>();
    out.add(new MemberOutput.Store(++tickets, underWay));
  }

  /**
   * Records the result of a write.
   *
   * @return the callbacks of the changes in that write, which the caller must run in order
   */
  public List<Waiting> complete(long ticket, String problem) {
    if (ticket != tickets || underWay == null) {
      return List.of();
    }
    List<Waiting> told = writing;
    if (problem == null) {
      if (voting && underWay.promised() > durable.promised()) {
        out.add(new MemberOutput.Obey(underWay.promised()));
      }
      durable = underWay;
    } else if (voting && waiting.isEmpty()) {
      wanted = wanted.withPromise(durable.promised());
    }
    underWay = null;
    if (!waiting.isEmpty()) {
      write();
    }
    return told;
  }
}
