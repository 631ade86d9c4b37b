package io.rulemaker.engine.member.core;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.port.MemberDocument;
import java.util.ArrayList;
import java.util.List;

/**
 * What this member keeps on disk. It writes one document at a time; changes that come meanwhile are
 * written together, in the next one.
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

  /** Gets the result of a write. */
  public interface Waiting {
    /**
     * Notes that the document was written, or not.
     *
     * @param problem why it was not; null if it was
     */
    void done(String problem);
  }

  public Disk(Outbox out, MemberDocument document) {
    this.out = out;
    this.durable = document;
    this.wanted = document;
  }

  /** The latest document that was to be written, whether or not it is on disk. */
  public MemberDocument wanted() {
    return wanted;
  }

  /** The document that is on disk. */
  public MemberDocument durable() {
    return durable;
  }

  /** The highest promised epoch. It binds at once, even if it is not on disk yet. */
  public long promised() {
    return wanted.promised();
  }

  /** Whether a document is being written. */
  public boolean isBusy() {
    return underWay != null;
  }

  /** Promises to obey no lower epoch. */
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

  /** Stores a configuration; the caller does not change it any more. */
  public void keep(long writtenIn, Element cib, Waiting whenDone) {
    keep(new MemberDocument(wanted.promised(), writtenIn, cib, wanted.recovering()), whenDone);
  }

  /** Stores that this member has caught up, so that its vote counts again. */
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

  /** Takes the disk's answer. */
  public void answered(long ticket, String problem) {
    if (ticket != tickets || underWay == null) {
      return;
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
    told.forEach(one -> one.done(problem));
  }
}
