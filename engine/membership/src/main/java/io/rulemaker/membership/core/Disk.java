package io.rulemaker.membership.core;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.scheduler.config.PowerOffDetection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A member's persistent state. Only one write is in progress at a time; changes made during a write
 * are batched into the next one.
 */
public final class Disk {
  private final Outbox out;
  private @Nullable Element inspected;
  private boolean detectsPowerOff;
  private MemberDocument durable;
  private MemberDocument latest;
  private @Nullable MemberDocument inProgress;
  private List<Request> waiting = new ArrayList<>();
  private List<Request> writing = new ArrayList<>();
  private long writeCount;

  /** Whether {@link #vote} has been called, so that a failed write withdraws the promised term. */
  private boolean voting;

  /** Whether the term of {@link #durable} is only in memory. */
  private boolean termUnstored;

  /** The configuration that was left out of a write so that a vote can succeed; null if none. */
  private @Nullable MemberDocument omitted;

  /** Receives the result of a write. */
  public interface Callback {
    /** Called when a write completes, with the failure reason or null on success. */
    void done(@Nullable String problem);
  }

  /** A change that is not persisted yet; {@code termOnly} if it only raises the promised term. */
  private record Request(boolean termOnly, Callback callback) {}

  public Disk(Outbox out, MemberDocument document) {
    this.out = out;
    this.durable = document;
    this.latest = document;
  }

  /** Returns the most recently submitted state, whether or not it has been persisted. */
  public MemberDocument latest() {
    return latest;
  }

  public MemberDocument durable() {
    return durable;
  }

  /** Returns the newest CIB that this member knows, even if it cannot be persisted. */
  Element newestCib() {
    return Objects.requireNonNullElse(omitted, latest).requireCib();
  }

  /** Returns the persisted CIB. */
  public Element cib() {
    return durable.requireCib();
  }

  /**
   * Returns the highest term passed to {@link #promise} or {@link #vote}. Lower terms must be
   * rejected immediately, even before this term is persisted.
   */
  public long promised() {
    return latest.promised();
  }

  /** Returns the version of the persisted CIB. */
  public ConfigurationVersion version() {
    return ConfigurationVersion.of(durable);
  }

  /**
   * Returns whether this member has no vote because its disk was empty or restored, or lacks its
   * term.
   */
  public boolean isRecovering() {
    return durable.recovering() || termUnstored;
  }

  /** Accepts a term that cannot be stored. This member has no vote until a write succeeds. */
  public void acceptWithoutVote(long term) {
    latest = withPromise(term);
    durable = durable.withPromise(term);
    termUnstored = true;
    out.add(new MemberOutput.AdvanceTerm(term));
  }

  /** Tries again to store a term that is only in memory, if there is one. */
  public void retryTerm(Callback callback) {
    if (termUnstored && !isBusy()) {
      store(latest, new Request(false, callback));
    }
  }

  /** Returns whether the success of the current write discards a newer configuration. */
  public boolean omitsConfiguration() {
    return omitted != null;
  }

  public boolean isBusy() {
    return inProgress != null;
  }

  /** Promises to reject all terms lower than the given one, and persists the promise. */
  public void promise(long term, Callback callback) {
    MemberDocument promised = withPromise(term);
    out.add(new MemberOutput.AdvanceTerm(term));
    store(promised, new Request(true, callback));
  }

  /**
   * Persists a vote in a term. Unlike a {@link #promise}, a vote is withdrawn if the write fails.
   * An unpersisted vote has not been sent to any node, and keeping it would make this member reject
   * the current leader.
   */
  public void vote(long term, Callback callback) {
    MemberDocument promised = withPromise(term);
    voting = true;
    store(promised, new Request(true, callback));
  }

  private MemberDocument withPromise(long term) {
    Invariant.check(term >= promised(), "a member never votes in a lower term after a higher one");
    return latest.withPromise(term);
  }

  /** Persists a configuration; the caller must not modify it afterwards. */
  public void store(long writtenIn, Element cib, Callback callback) {
    store(
        new MemberDocument(latest.promised(), writtenIn, cib, latest.recovering()),
        new Request(false, callback));
  }

  /** Persists that this member has caught up, so that its vote counts again. */
  public void endRecovery(Callback callback) {
    store(
        new MemberDocument(latest.promised(), latest.writtenIn(), latest.cib()),
        new Request(false, callback));
  }

  private void store(MemberDocument document, Request request) {
    latest = document;
    waiting.add(request);
    if (inProgress == null) {
      write();
    }
  }

  private void write() {
    inProgress = latest;
    omitted = latest.cib() == durable.cib() ? omitted : null;
    writing = waiting;
    waiting = new ArrayList<>();
    out.add(new MemberOutput.Store(++writeCount, inProgress));
  }

  /**
   * Records the result of a write. Returns the write's callbacks, which the caller must run in
   * order.
   */
  public List<Callback> complete(long writeId, @Nullable String problem) {
    if (writeId != writeCount || inProgress == null) {
      return List.of();
    }
    if (problem != null && inProgress.cib() != durable.cib()) {
      retryTermsWithoutConfiguration();
    }
    List<Callback> callbacks = writing.stream().map(Request::callback).toList();
    if (problem == null) {
      if (voting && inProgress.promised() > durable.promised()) {
        out.add(new MemberOutput.AdvanceTerm(inProgress.promised()));
      }
      Optional<Members> members = Members.of(inProgress.cib());
      if (members.isPresent() && !members.equals(Members.of(durable.cib()))) {
        out.add(new MemberOutput.SaveMembers(members.get()));
      }
      durable = inProgress;
      termUnstored = false;
      omitted = null;
    } else if (voting && waiting.isEmpty()) {
      latest = Objects.requireNonNullElse(omitted, latest).withPromise(durable.promised());
      omitted = null;
    }
    inProgress = null;
    if (!waiting.isEmpty()) {
      write();
    }
    return callbacks;
  }

  /**
   * Requeues the votes and promises of a failed write. A configuration that is too large for the
   * remaining disk space must not keep this node from voting.
   */
  private void retryTermsWithoutConfiguration() {
    waiting.addAll(0, writing.stream().filter(Request::termOnly).toList());
    writing.removeIf(Request::termOnly);
    if (!waiting.isEmpty() && waiting.stream().allMatch(Request::termOnly)) {
      omitted = latest;
      latest = durable.withPromise(latest.promised());
    }
  }

  /** Returns whether the configuration may have a device that is asked about silent nodes. */
  public boolean detectsPowerOff() {
    if (cib() != inspected) {
      inspected = cib();
      detectsPowerOff = PowerOffDetection.isPossibleIn(cib());
    }
    return detectsPowerOff;
  }
}
