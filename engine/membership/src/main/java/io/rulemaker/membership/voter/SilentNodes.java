package io.rulemaker.membership.voter;

import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.Contacts;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.Leadership;
import io.rulemaker.membership.voter.MemberState.Follower;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Removes a silent node from the view as soon as its fence device reports that it is off, instead
 * of after the loss detection time. It is then fenced like any lost node, so a wrong answer is not
 * unsafe. A leader or candidate asks about the other nodes, and the followers ask about the leader,
 * one lease apart.
 */
final class SilentNodes {

  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final Contacts contacts;
  private final QuorumState state;
  private final Consumer<ClusterView> views;
  private final PowerQueries queries;

  /** The nodes in the view of the bus that were reported to be off, and when; in ms. */
  private final Map<String, Long> off = new HashMap<>();

  private ClusterView connected = new ClusterView(0, List.of());

  /** When this member last neither led nor campaigned, and so expected no answers; in ms. */
  private long passiveMs;

  /** When the timer expires, in ms; null if it is not set. */
  private @Nullable Long dueMs;

  /** Creates a filter that passes the views without the nodes that are off to {@code views}. */
  SilentNodes(MemberContext member, QuorumState state, Consumer<ClusterView> views) {
    this.self = member.self();
    this.out = member.out();
    this.disk = member.disk();
    this.view = member.view();
    this.contacts = member.contacts();
    this.state = state;
    this.views = views;
    this.queries = new PowerQueries(self.tables());
  }

  void handleView(ClusterView next) {
    connected = next;
    off.keySet().retainAll(next.members());
    List<String> on = next.members().stream().filter(node -> !off.containsKey(node)).toList();
    views.accept(new ClusterView(next.number(), on, next.brokered(), next.cutOff()));
  }

  /** Returns a node to the view, because it is evidently on. */
  void handleMessage(String sender) {
    if (off.remove(sender) != null) {
      handleView(connected);
    }
  }

  /** Sets the timer if there is a node to watch. Call at the beginning and end of every step. */
  void arm() {
    if (!isActive()) {
      passiveMs = self.nowMs();
    }
    if (dueMs == null && (isActive() || state.follower() != null) && disk.detectsPowerOff()) {
      setTimer(self.nowMs() + heartbeatMs());
    }
  }

  private boolean isActive() {
    return state.leadership() != null || state.election() != null;
  }

  /** Followers do not hear from each other, so their silence begins with an election. */
  private long silentSinceMs(String node) {
    return Math.max(contacts.heardMs(node), isActive() ? passiveMs : Long.MIN_VALUE);
  }

  private long heartbeatMs() {
    return self.lease().timeout().heartbeatMs();
  }

  private void setTimer(long atMs) {
    dueMs = atMs;
    out.timer(Timers.SILENCE, atMs - self.nowMs());
  }

  void handleTimer() {
    // After a stall of this member, the messages that have arrived must be processed first.
    boolean stalled = dueMs == null || self.nowMs() - dueMs > heartbeatMs();
    dueMs = null;
    // The bus would have lost such a node by now, and followers never hear from each other.
    if (off.values().removeIf(ms -> self.nowMs() - ms > 2 * self.responseTimeoutMs())) {
      handleView(connected);
    }
    if (stalled || view.isIsolated() || !disk.detectsPowerOff()) {
      return;
    }
    long nextMs = self.nowMs() + self.leaseMs() - heartbeatMs();
    for (Map.Entry<String, Long> watched : toleratedSilencesMs().entrySet()) {
      long silentAtMs = silentSinceMs(watched.getKey()) + watched.getValue();
      if (silentAtMs <= self.nowMs()) {
        query(watched.getKey());
      } else {
        nextMs = Math.min(nextMs, silentAtMs);
      }
    }
    setTimer(nextMs);
  }

  /** Returns the nodes that this member watches, each with the silence that causes a query. */
  private Map<String, Long> toleratedSilencesMs() {
    Map<String, Long> watched = new TreeMap<>();
    Leadership leadership = state.leadership();
    Follower follower = state.follower();
    if (isActive()) {
      view.others().forEach(node -> watched.put(node, self.leaseMs()));
    }
    if (leadership != null) {
      // An executor gets only one heartbeat in each lease.
      leadership
          .term()
          .followers()
          .executors()
          .forEach(node -> watched.put(node, self.leaseMs() + heartbeatMs()));
    } else if (follower != null) {
      int rank =
          view.members().stream()
              .filter(node -> !node.equals(follower.leader()))
              .toList()
              .indexOf(self.name());
      if (rank >= 0) {
        watched.put(follower.leader(), (rank + 1) * self.leaseMs());
      }
    }
    return watched;
  }

  /** A query ends before the bus detects the loss, so it does not overlap that node's fencing. */
  private void query(String node) {
    long heardMs = silentSinceMs(node);
    long timeoutMs = heardMs + self.lossDetectionMs() - self.nowMs();
    if (timeoutMs > heartbeatMs()
        && self.options(disk.cib()).options().fencingEnabled
        && queries.tryBegin(node, heardMs, self.nowMs(), self.lossDetectionMs())) {
      out.add(new MemberOutput.QueryPower(node, timeoutMs));
    }
  }

  void handleAnswer(MemberInput.PowerQueried answer) {
    String node = answer.node();
    if (queries.finish(node, answer.off(), contacts.heardMs(node)) && isConnected(node)) {
      out.note("'" + node + "' is lost: it is silent, and its fence device reports that it is off");
      out.sendAll(view.others(), new MemberMessage.PoweredOff(node));
      exclude(node);
    }
  }

  /** Handles the answer that another member has received, unless the node has just been heard. */
  void handleReport(String sender, String node) {
    if (view.others().contains(sender)
        && isConnected(node)
        && self.nowMs() - contacts.heardMs(node) > heartbeatMs()) {
      exclude(node);
    }
  }

  private boolean isConnected(String node) {
    return view.others().contains(node) || view.executors().contains(node);
  }

  private void exclude(String node) {
    off.put(node, self.nowMs());
    contacts.recordOff(node);
    handleView(connected);
  }
}
