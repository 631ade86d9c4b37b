package io.rulemaker.transport;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.ClusterView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Connects members within one process. Members are in each other's view while their channels are
 * open.
 */
public final class InProcessNetwork {
  private final Map<String, Consumer<MemberChannel.Arrival>> members = new LinkedHashMap<>();
  private long views;

  /** Returns a new channel for a member. */
  MemberChannel channel(String node) {
    return new Channel(node);
  }

  private synchronized void join(String node, Consumer<MemberChannel.Arrival> arrivalListener)
      throws LinkException {
    if (members.putIfAbsent(node, arrivalListener) != null) {
      throw new LinkException("member '" + node + "' already exists", null);
    }
    reportView();
  }

  private synchronized void leave(String node) {
    if (members.remove(node) != null) {
      reportView();
    }
  }

  private void reportView() {
    views++;
    ClusterView view = new ClusterView(views, List.copyOf(members.keySet()));
    members.values().forEach(member -> member.accept(new MemberChannel.Arrival.View(view)));
  }

  /**
   * Delivers a message while holding the lock, so that all members see messages and views in the
   * same order.
   */
  private synchronized void send(String from, String to, byte[] body) {
    if (!members.containsKey(from)) {
      return;
    }
    List<Consumer<MemberChannel.Arrival>> receivers = new ArrayList<>();
    if (to == null) {
      receivers.addAll(members.values());
    } else if (members.containsKey(to)) {
      receivers.add(members.get(to));
    }
    receivers.forEach(member -> member.accept(new MemberChannel.Arrival.Bytes(from, body)));
  }

  private final class Channel implements MemberChannel {
    private final String node;

    Channel(String node) {
      this.node = node;
    }

    @Override
    public void open(Consumer<Arrival> arrivalListener) throws LinkException {
      join(node, arrivalListener);
    }

    @Override
    public void send(String member, byte[] body) {
      InProcessNetwork.this.send(node, member, body);
    }

    @Override
    public void close() {
      leave(node);
    }
  }
}
