package io.rulemaker.engine.member.core;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.config.ClusterProperties;
import io.rulemaker.engine.config.WatchdogOptions;
import io.rulemaker.engine.member.SelfFencing.Mode;

/**
 * Fencing without a device (L-32). A member feeds its watchdog only while a quorate leader counts
 * on it; otherwise the watchdog resets it. In its answers to heartbeats each member promises within
 * what time that happens, and only then the others count it as reset after that time. With {@code
 * two_node} and no witness no member promises: cut off from each other, both would be quorate.
 */
public final class Watchdogs {
  private final Core core;
  private Element asked;
  private boolean reliedUpon;
  private long deviceMs;
  private boolean released;

  Watchdogs(Core core) {
    this.core = core;
  }

  /**
   * Returns the timeout of the watchdog with which this member promises to fence itself.
   *
   * @return in ms; 0 for no promise: there is no watchdog, or the cluster does not use it
   */
  public long promisedMs() {
    return mode() == Mode.REQUIRED ? deviceMs : 0;
  }

  /** Takes the timeout that the watchdog device confirmed, in ms; 0 if there is none. */
  public void armed(long timeoutMs) {
    deviceMs = timeoutMs;
  }

  /**
   * Takes the leader's word on whether it has stopped relying on this node's watchdog. The document
   * on this node's disk is not enough, because it may never be committed.
   */
  public void released(boolean byLeader) {
    // A new leader cannot release anyone before it has committed a document, but binds nobody.
    released = byLeader || (released && !reliedUpon());
  }

  /** Returns whether other nodes may rely on this node's watchdog. */
  public Mode mode() {
    if (bothAreQuorate()) {
      return Mode.OFF;
    }
    if (reliedUpon()) {
      return Mode.REQUIRED;
    }
    return released ? Mode.OFF : Mode.ENDING;
  }

  /** Whether two members that do not see each other may both be quorate. */
  public boolean bothAreQuorate() {
    boolean two = core.votes.members().willBeOneOfTwo();
    return core.votes.oneOfTwo() || (two && core.witness.address() == null);
  }

  /** Whether the cluster is configured to rely on watchdogs. */
  public boolean reliedUpon() {
    Element cib = core.disk.durable().cib();
    if (cib != asked) {
      ClusterProperties options = core.options(cib);
      asked = cib;
      reliedUpon = new WatchdogOptions(options::value).isActive();
    }
    return reliedUpon;
  }
}
