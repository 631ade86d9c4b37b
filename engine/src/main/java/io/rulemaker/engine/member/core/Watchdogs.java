package io.rulemaker.engine.member.core;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.config.ClusterProperties;
import io.rulemaker.engine.config.WatchdogOptions;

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

  Watchdogs(Core core) {
    this.core = core;
  }

  /**
   * Returns the timeout of the watchdog with which this member promises to fence itself.
   *
   * @return in ms; 0 for no promise: there is no watchdog, or the cluster does not use it
   */
  public long promisedMs() {
    boolean armed = core.settings.watchdogMs() > 0 && !bothAreQuorate();
    return armed && reliedUpon() ? core.settings.watchdogMs() : 0;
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
