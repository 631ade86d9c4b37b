package io.rulemaker.transport.jgroups;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.PingData;

/**
 * A merge protocol that checks for other views frequently but waits a long time for responses. The
 * standard protocol waits only a tenth of the check interval, which is too short for a busy host,
 * so a member that was excluded while frozen would keep its outdated view.
 *
 * <p>Members announce themselves rarely, since each announcement costs four messages per node. Only
 * a coordinator announces itself frequently, while its view is new, incomplete or differs from
 * another. A member that receives a different view replies with its own to the sender only, so that
 * a view change cannot flood a large cluster.
 */
final class AdaptiveMerge extends MERGE3 {
  private static final int WAITS_PER_CHECK_INTERVAL = 10;

  /**
   * How long a coordinator keeps announcing itself frequently after its view changes or it sees a
   * different view.
   */
  private static final long FAST_ANNOUNCE_PERIOD_NS = TimeUnit.SECONDS.toNanos(5);

  /** The interval between announcements at all other times. */
  private static final long QUIET_PERIOD_NS = TimeUnit.SECONDS.toNanos(10);

  /** The nodes that have received this member's view in the current interval. */
  private final Set<Address> informed = ConcurrentHashMap.newKeySet();

  private final int intervalMs;
  private volatile Set<String> expected;
  private volatile Set<String> seen = Set.of();
  private volatile boolean complete;
  private volatile boolean coordinator;
  private volatile long fastAnnounceUntilNs = System.nanoTime();
  private long lastAnnounceNs = System.nanoTime() - QUIET_PERIOD_NS;

  /** Creates the protocol with a check interval, a response timeout and the member names. */
  AdaptiveMerge(int intervalMs, int timeoutMs, Set<String> expected) {
    this.intervalMs = intervalMs;
    this.expected = Set.copyOf(expected);
    // Reuse the ID of MERGE3, because JGroups looks up message headers by protocol ID.
    setId(ClassConfigurator.getProtocolId(MERGE3.class));
    setMinInterval(intervalMs / 4);
    setMaxInterval(intervalMs / 2);
    setCheckInterval((long) WAITS_PER_CHECK_INTERVAL * timeoutMs);
  }

  void setMembers(Set<String> members) {
    expected = Set.copyOf(members);
    complete = seen.containsAll(expected);
    startFastAnnouncing();
  }

  @Override
  public Object down(Event event) {
    if (event.getType() == Event.TMP_VIEW) {
      // MERGE3 would stop its tasks until the view is installed. That never happens if another
      // participant of a merge delivered the view first, and this member would never merge again.
      return down_prot.down(event);
    }
    if (event.getType() == Event.VIEW_CHANGE) {
      View view = event.getArg();
      seen = view.getMembers().stream().map(NodeAddress::name).collect(Collectors.toSet());
      complete = seen.containsAll(expected);
      coordinator = view.getCoord().equals(local_addr);
      startFastAnnouncing();
    }
    return super.down(event);
  }

  @Override
  protected void addInfo(Address sender, ViewId id, String name, PhysicalAddress where) {
    View own = view;
    if (own != null && !own.getViewId().equals(id)) {
      sendInfoMessage(new PingData(sender, true, name, where));
      startFastAnnouncing();
    }
    super.addInfo(sender, id, name, where);
  }

  /**
   * Sends this member's view to a discovered node, unless the node has just received it. Every
   * discovery response lists all nodes, so n nodes would otherwise send n³ messages per interval.
   */
  @Override
  protected void sendInfoMessage(PingData node) {
    if (node != null && informed.add(node.getAddress())) {
      super.sendInfoMessage(node);
    }
  }

  private boolean isFastAnnouncing() {
    return coordinator && (!complete || System.nanoTime() - fastAnnounceUntilNs < 0);
  }

  private void startFastAnnouncing() {
    fastAnnounceUntilNs = System.nanoTime() + FAST_ANNOUNCE_PERIOD_NS;
  }

  @Override
  protected synchronized void startInfoSender() {
    if (info_sender_future == null || info_sender_future.isDone()) {
      info_sender_future = timer.scheduleWithDynamicInterval(new Announcer(), false);
    }
  }

  @Override
  protected synchronized void startViewConsistencyChecker() {
    if (view_consistency_checker == null || view_consistency_checker.isDone()) {
      view_consistency_checker = timer.scheduleWithDynamicInterval(new ConsistencyChecker());
    }
  }

  /** Announces this member at all known addresses. */
  private final class Announcer extends InfoSender {
    @Override
    public void run() {
      informed.clear();
      long nowNs = System.nanoTime();
      if (isFastAnnouncing() || nowNs - lastAnnounceNs >= QUIET_PERIOD_NS) {
        lastAnnounceNs = nowNs;
        super.run();
      }
    }

    @Override
    public long nextInterval() {
      return isFastAnnouncing() ? super.nextInterval() : intervalMs;
    }
  }

  private final class ConsistencyChecker extends ViewConsistencyChecker {
    @Override
    public long nextInterval() {
      return intervalMs;
    }
  }
}
