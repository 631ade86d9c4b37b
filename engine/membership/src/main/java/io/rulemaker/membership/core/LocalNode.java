package io.rulemaker.membership.core;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.LossDetection;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** This node's identity, the time of the current step, and the loss detection time. */
public final class LocalNode {
  private static final long DEFAULT_DEADTIME_MS = 20_000;

  private final MemberSettings settings;
  private final Lease lease;
  private final NodeTables tables = new NodeTables();
  private long nowMs;
  private long wallOffsetMs;
  private boolean leaving;

  /** The monotonic time of the first step, in ms; negative before that step. */
  private long startedMs = -1;

  /** Creates the local node, taking the initial loss detection time from the stored CIB. */
  public LocalNode(MemberSettings settings, Outbox out, Element cib) {
    this.settings = settings;
    this.lease = new Lease(out, lossDetection(cib));
  }

  public MemberSettings settings() {
    return settings;
  }

  public String name() {
    return settings.node();
  }

  public String instance() {
    return settings.instance();
  }

  /** Begins a step at this monotonic time, in ms. */
  public void beginStep(long now) {
    nowMs = now;
    startedMs = startedMs < 0 ? now : startedMs;
  }

  /** Returns the monotonic time of the first step, in ms. */
  long startedMs() {
    return startedMs;
  }

  /** Sets the difference between wall-clock time and monotonic time, in ms. */
  public void setWallOffsetMs(long offsetMs) {
    wallOffsetMs = offsetMs;
  }

  /** Returns the monotonic time of this step, for leases and timeouts, in ms. */
  public long nowMs() {
    return nowMs;
  }

  /** Returns the wall-clock time of this step, in ms since the Unix epoch. It may jump. */
  public long wallMs() {
    return nowMs + wallOffsetMs;
  }

  public NodeTables tables() {
    return tables;
  }

  public Lease lease() {
    return lease;
  }

  /** Returns the current {@link LossDetection#leaseMs}. */
  public long leaseMs() {
    return lease.timeout().leaseMs();
  }

  public long lossDetectionMs() {
    return lease.timeout().ms();
  }

  /** Returns the current {@link LossDetection#responseTimeoutMs}. */
  public long responseTimeoutMs() {
    return lease.timeout().responseTimeoutMs();
  }

  /** Returns the cluster options in a CIB, evaluated at the time of this step. */
  public ClusterProperties options(Element cib) {
    return ClusterProperties.of(cib, Math.floorDiv(wallMs(), 1000L));
  }

  /** Returns the loss detection time set in a CIB, or the default if the CIB sets none. */
  public LossDetection lossDetection(Element cib) {
    return LossDetection.configured(options(cib)::value)
        .orElse(new LossDetection(settings.lossDetectionMs()));
  }

  /** Returns the time left to wait for other nodes to start, in ms ({@code dc-deadtime}, L-2). */
  public long remainingDeadtimeMs(Element cib) {
    long deadtimeMs = options(cib).durationMs("dc-deadtime", DEFAULT_DEADTIME_MS);
    return Math.max(0, startedMs + deadtimeMs - nowMs);
  }

  public void requestShutdown() {
    leaving = true;
  }

  /** Returns whether a client requested this node's shutdown. */
  public boolean isLeaving() {
    return leaving;
  }

  /**
   * Returns the ID in the keys of the actions that this node dispatches as the leader of a term.
   */
  public String controllerId(long term) {
    return UUID.nameUUIDFromBytes((instance() + " " + term).getBytes(StandardCharsets.UTF_8))
        .toString();
  }
}
