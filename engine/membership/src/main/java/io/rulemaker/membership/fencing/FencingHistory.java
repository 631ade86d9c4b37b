package io.rulemaker.membership.fencing;

import io.rulemaker.cib.Element;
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

  /**
   * The maximum number of times a rejoining node is fenced before operator intervention is
   * required.
   */
  private static final int MAX_FENCING_ROUNDS = 3;

  private static final long FENCING_ROUNDS_WINDOW_MS = 30 * 60_000L;

  /**
   * The maximum time between two entries from different leaders that describe the same fencing, in
   * ms.
   */
  private static final long DUPLICATE_WINDOW_MS = 2_000;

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
    add(
        fencing.request(),
        fencing.origin,
        result,
        self.nowMs() - fencing.startedMs,
        fencing.proposed);
  }

  private void add(
      FencingRequest request,
      String origin,
      FencingResult result,
      long tookMs,
      @Nullable Element proposed) {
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
            result.fellBack()));
  }

  private static Fencing.@Nullable WatchdogWait watchdogWaitOf(FencingResult result) {
    if (result.canceledByRejoin()) {
      return Fencing.WatchdogWait.CANCELED;
    }
    return result.succeeded() && result.byWatchdog() ? Fencing.WatchdogWait.ELAPSED : null;
  }

  /** Records a fencing that an earlier leader initiated. */
  public void recordInherited(FencingFinished event) {
    add(event.request(), EARLIER_LEADER, event.result(), 0, null);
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
    add(event.request(), EARLIER_LEADER, explained, 0, null);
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
   * Returns whether a node has been fenced so many times recently that another fencing would not
   * help. A fencing or confirmation by the operator resets the count.
   */
  public boolean isFencingFutile(String target) {
    int rounds = 0;
    Fencing last = null;
    for (Fencing fencing : fencings) {
      if (!fencing.target().equals(target)
          || fencing.outcome().equals("failed")
          || fencing.action().equals("on")) {
        continue;
      }
      if (!fencing.origin().equals(CLUSTER) && !fencing.origin().equals(EARLIER_LEADER)) {
        rounds = 0; // A client or operator requested this fencing.
      } else if (self.wallMs() - fencing.atMs() < FENCING_ROUNDS_WINDOW_MS
          && !isSame(last, fencing)) {
        rounds++;
      }
      last = fencing;
    }
    return rounds >= MAX_FENCING_ROUNDS;
  }

  private static boolean isSame(@Nullable Fencing before, Fencing fencing) {
    return before != null
        && !before.origin().equals(fencing.origin())
        && fencing.atMs() - before.atMs() <= DUPLICATE_WINDOW_MS;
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
