package io.rulemaker.node.diagnostics;

import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.node.runtime.CurrentConfiguration;
import io.rulemaker.transport.witness.WitnessLink;
import java.util.ArrayList;
import java.util.List;

/** Tracks this node's connections to other hosts and to the witness, for display to operators. */
public final class PeerLinks {
  private final EventLogger eventLogger;
  private final WitnessLink witness;
  private final CurrentConfiguration current;
  private volatile List<PeerLink> hostLinks = List.of();

  public PeerLinks(EventLogger eventLogger, WitnessLink witness, CurrentConfiguration current) {
    this.eventLogger = eventLogger;
    this.witness = witness;
    this.current = current;
  }

  /** Records and logs changes of the links to other hosts. */
  public void linked(List<PeerLink> now) {
    eventLogger.linked(hostLinks, now);
    hostLinks = now;
  }

  /** Keeps the witness connection open, even while its vote is not needed. */
  public void maintainWitnessConnection() {
    String address = current.witness();
    if (address == null) {
      witness.clearState();
    } else {
      witness.keepAlive(address);
    }
  }

  /** Returns all connections. A connected witness that has no vote yet is marked as awaited. */
  public List<PeerLink> all() {
    PeerLink third = witness.state();
    if (third == null) {
      return hostLinks;
    }
    List<PeerLink> all = new ArrayList<>(hostLinks);
    boolean idle = third.up() && !current.hasWitnessVote();
    all.add(idle ? third.awaited("no vote yet: all members must be connected first") : third);
    return all;
  }
}
