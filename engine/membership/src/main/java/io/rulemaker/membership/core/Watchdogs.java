package io.rulemaker.membership.core;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.SelfFencing.Mode;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.WatchdogOptions;
import org.jspecify.annotations.Nullable;

/**
 * Watchdog-based self-fencing (L-32). A member feeds its watchdog only while a leader with quorum
 * considers it active; otherwise the watchdog resets the machine. In its heartbeat responses, each
 * member promises to reset within a given time. Other members rely on its watchdog only if it has
 * made this promise. With {@code two_node} and no witness, no promises are made, because both
 * members would have quorum in a partition.
 */
public final class Watchdogs {
  private final LocalNode self;
  private final Disk disk;
  private final Quorum quorum;
  private final WitnessVote witness;
  private @Nullable Element cachedCib;
  private long cachedSeconds;
  private boolean isReliedUpon;
  private long deviceMs;
  private boolean released;

  public Watchdogs(LocalNode self, Disk disk, Quorum quorum, WitnessVote witness) {
    this.self = self;
    this.disk = disk;
    this.quorum = quorum;
    this.witness = witness;
  }

  /** Returns the timeout within which this member promises to self-fence, in ms; 0 for none. */
  public long promisedMs() {
    return mode() == Mode.REQUIRED ? deviceMs : 0;
  }

  /** Records the timeout of the watchdog device, in ms; 0 unless it has a feeding deadline. */
  public void armed(long timeoutMs) {
    deviceMs = timeoutMs;
  }

  /**
   * Records whether the leader has released this node from its promise to self-fence. Disabling
   * watchdog fencing in the local CIB is not sufficient, because that CIB may never be committed.
   */
  public void released(boolean byLeader) {
    // While watchdog fencing stays disabled, keep the release from an earlier leader. A new leader
    // cannot release this node until it has committed a CIB.
    released = (byLeader || released) && !isRequired();
  }

  /** Returns whether others may wait for a reset of this member. */
  boolean hasDeadline() {
    return deviceMs > 0;
  }

  public Mode mode() {
    if (isRequired()) {
      return Mode.REQUIRED;
    }
    return released ? Mode.OFF : Mode.ENDING;
  }

  private boolean isRequired() {
    return isReliedUpon() && !canBothBeQuorate();
  }

  /** Returns whether both members of a partitioned two-node cluster may have quorum. */
  public boolean canBothBeQuorate() {
    boolean two = quorum.members().willBeTwoNodeQuorum();
    return quorum.counter().usesTwoNodeQuorum() || (two && witness.address() == null);
  }

  /** Returns whether the cluster relies on watchdogs. An unwritable member must know that too. */
  public boolean isReliedUpon() {
    Element cib = disk.newestCib();
    if (cib != cachedCib || cachedSeconds != self.wallMs() / 1000) {
      ClusterProperties options = self.options(cib);
      cachedCib = cib;
      cachedSeconds = self.wallMs() / 1000; // Options can have date rules.

      isReliedUpon = new WatchdogOptions(options::value).isActive();
    }
    return isReliedUpon;
  }
}
