package io.rulemaker.membership.fencing;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.membership.Reply.Fencing;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.scheduler.fence.FencingDigest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fencings completed under this leader and earlier ones, oldest first. */
public final class FencingHistory {
  private static final int MAX_ENTRIES = 50;

  public static final String CLUSTER = "the cluster";
  private static final String EARLIER_LEADER = "a previous leader";

  private final LocalNode self;
  private final Disk disk;
  private final Deque<Fencing> fencings = new ArrayDeque<>();
  private boolean changed;

  FencingHistory(LocalNode self, Disk disk, List<Fencing> before) {
    this.self = self;
    this.disk = disk;
    before.forEach(this::add);
  }

  void changed() {
    changed = true;
  }

  /** Records the result of a fencing that this leader initiated. */
  void record(PendingFencing fencing, FencingResult result) {
    if (!isNoteworthy(fencing.key, result)) {
      changed = true; // The pending entry is gone.
      return;
    }
    add(
        fencing.request(),
        fencing.origin,
        result,
        self.nowMs() - fencing.startedMs,
        fencing.proposed,
        result.succeeded() ? fencing.hasUsedExtension(self.nowMs()) : result.unanswered());
  }

  private void add(
      FencingRequest request,
      String origin,
      FencingResult result,
      long tookMs,
      @Nullable Element proposed,
      boolean overdue) {
    Element cib = proposed != null ? proposed : disk.latest().requireCib();
    boolean byDevice = result.succeeded() && result.device() != null && !result.byWatchdog();
    String detail =
        byDevice
            ? append(result.detail(), "performed by device '" + result.device() + "'")
            : result.detail();
    add(
        new Fencing(
            request.target(),
            request.action(),
            origin,
            self.wallMs(),
            result.succeeded() ? "done" : "failed",
            detail,
            tookMs,
            byDevice ? FencingDigest.of(cib) : null,
            watchdogWaitOf(result),
            result.fellBack(),
            overdue));
  }

  private static Fencing.@Nullable WatchdogWait watchdogWaitOf(FencingResult result) {
    if (result.wasCanceled() && result.byWatchdog()) {
      return Fencing.WatchdogWait.CANCELED;
    }
    return result.succeeded() && result.byWatchdog() ? Fencing.WatchdogWait.ELAPSED : null;
  }

  /** Records a fencing that an earlier leader initiated. */
  public void recordInherited(FencingFinished event) {
    if (isNoteworthy(event.key(), event.result())) {
      add(event.request(), EARLIER_LEADER, event.result(), 0, null, event.result().unanswered());
    }
  }

  /** An entry for a withdrawn fencing would look like a broken device. A client awaits its own. */
  private static boolean isNoteworthy(@Nullable TransitionKey key, FencingResult result) {
    return !result.wasCanceledEarly() || key == null || key.transition() < 0;
  }

  /**
   * Records a successful fencing of an earlier leader that this leader cannot rely on. The entry
   * explains why a second fencing may follow.
   */
  public void recordUnaccepted(FencingFinished event) {
    FencingResult result = event.result();
    String reason =
        append(result.reason(), "the leader changed, so the new leader repeats it if necessary");
    FencingResult explained = new FencingResult(result.outcome(), reason, result.device());
    add(event.request(), EARLIER_LEADER, explained, 0, null, false);
  }

  private static String append(String detail, String addition) {
    return detail.isEmpty() ? addition : detail + "; " + addition;
  }

  void confirmed(String target) {
    add(new Fencing(target, "off", "operator", self.wallMs(), "confirmed", "", 0));
  }

  /** Removes the entries of a node, or of all nodes if it is null. */
  public void clear(@Nullable String node) {
    changed |= fencings.removeIf(fencing -> node == null || node.equals(fencing.target()));
  }

  private void add(Fencing fencing) {
    changed = true;
    fencings.add(fencing);
    if (fencings.size() > MAX_ENTRIES) {
      fencings.remove();
    }
  }

  /**
   * Returns the duration of the slowest fencing that a client has requested with the current
   * devices, in ms; 0 if there was none. The cluster's own fencings can include a wait.
   */
  public long slowestTestMs() {
    String devices = FencingDigest.of(disk.latest().requireCib());
    return fencings.stream()
        .filter(each -> devices.equals(each.deviceDigest()) && !each.action().equals("on"))
        .filter(each -> !each.origin().equals(CLUSTER))
        .mapToLong(Fencing::tookMs)
        .max()
        .orElse(0);
  }

  /** Returns whether the current devices have succeeded only because of an extended timeout. */
  boolean hasSlowDevices() {
    String devices = FencingDigest.of(disk.latest().requireCib());
    return fencings.stream().anyMatch(it -> it.overdue() && devices.equals(it.deviceDigest()));
  }

  /** Returns whether the device did not answer in time when a node was last fenced. */
  boolean wasOverdue(String node) {
    return fencings.stream()
        .filter(each -> each.target().equals(node))
        .reduce((older, newer) -> newer)
        .filter(Fencing::overdue)
        .isPresent();
  }

  /**
   * Returns the recent and the given pending fencings; null if none changed since the last call.
   */
  @Nullable List<Fencing> drainChanges(List<PendingFencing> running) {
    boolean was = changed;
    changed = false;
    return was
        ? Stream.concat(fencings.stream(), running.stream().map(PendingFencing::toEntry)).toList()
        : null;
  }
}
