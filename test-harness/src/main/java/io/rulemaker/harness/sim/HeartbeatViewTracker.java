package io.rulemaker.harness.sim;

import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.simulator.Endpoint;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.ViewTracker;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.transport.jgroups.FailureDetector;
import io.rulemaker.transport.jgroups.Heartbeat;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets the production {@link FailureDetector} of the JGroups bus decide when a peer is lost.
 * Discovery and merging are modeled: two services that can reach each other connect after a random
 * delay.
 */
final class HeartbeatViewTracker implements ViewTracker {
  private static final InetSocketAddress ADDRESS = InetSocketAddress.createUnresolved("peer", 1);

  private final Endpoint self;
  private final SimulatedMachine machine;
  private final VirtualCluster cluster;
  private final RandomChoices random;
  private final FailureDetector detector;
  private final Map<String, Connection> connections = new HashMap<>();
  private final Set<Endpoint> connecting = new HashSet<>();
  private TaskTimer.Timer nextCheck;
  private long toleratedMs;

  /** How long this service has run, without its pauses, in ms. */
  private long runningMs;

  HeartbeatViewTracker(Endpoint self, VirtualCluster cluster, RandomChoices random) {
    this.self = self;
    this.cluster = cluster;
    this.machine = cluster.machine(self.machine());
    this.random = random;
    this.detector =
        new FailureDetector(
            lossDetectionMs(),
            miss -> {},
            () -> {},
            machine::nowMs,
            task -> cluster.time().after(0, task));
  }

  private int lossDetectionMs() {
    return (int) self.receiver().lossDetection().ms();
  }

  @Override
  public void join() {
    self.setVisible(self, true);
  }

  private void check() {
    nextCheck = null;
    if (self.receiver().responds()) {
      detector.setLossDetection(lossDetectionMs());
      toleratedMs = self.receiver().lossDetection().toleratedMs();
      long delayMs = Math.max(1, detector.check(this::sendHeartbeat));
      runningMs += delayMs;
      nextCheck = cluster.time().after(delayMs, this::check);
    }
  }

  @Override
  public void checkReachability() {
    if (nextCheck == null) {
      check(); // The service has started or resumed.
    }
    for (Endpoint other : cluster.network().endpoints()) {
      if (!self.sees(other) && canConnectTo(other) && connecting.add(other)) {
        cluster.time().after(random.between(50, 900), () -> connect(other));
      }
    }
  }

  /** Executors connect only to members. */
  private boolean canConnectTo(Endpoint other) {
    return self.hasJoined()
        && other.hasJoined()
        && self.receivesFrom(other)
        && other.receivesFrom(self)
        && (machine.votes() || trackerOf(other).machine.votes());
  }

  private void connect(Endpoint other) {
    connecting.remove(other);
    if (!self.sees(other) && canConnectTo(other)) {
      watch(other);
      trackerOf(other).watch(self);
    }
  }

  private void watch(Endpoint other) {
    Connection previous = connections.put(other.machine(), new Connection(other));
    if (previous != null) {
      previous.watch.close();
    }
    self.setVisible(other, true);
  }

  @Override
  public void handleExit(Endpoint exited, boolean graceful) {
    if (graceful && !cluster.network().isCut(exited.machine(), self.machine())) {
      connectionTo(exited)
          .ifPresent(each -> cluster.time().after(random.between(1, 20), each::close));
    }
  }

  @Override
  public void handleMessage(Endpoint sender) {
    if (self.receiver().responds()) {
      connectionTo(sender).ifPresent(Connection::recordMessage);
    }
  }

  private Optional<Connection> connectionTo(Endpoint other) {
    return Optional.ofNullable(connections.get(other.machine())).filter(each -> each.peer == other);
  }

  private void sendHeartbeat(String node, InetSocketAddress address, Heartbeat heartbeat) {
    connections.get(node).send(remote -> remote.receive(heartbeat));
  }

  private static HeartbeatViewTracker trackerOf(Endpoint end) {
    return (HeartbeatViewTracker) end.tracker();
  }

  /** This service's end of the connection to a peer in its view. */
  private final class Connection implements FailureDetector.Peer {
    private final Endpoint peer;
    private final FailureDetector.Watch watch;
    private long heardMs = runningMs;

    Connection(Endpoint peer) {
      this.peer = peer;
      this.watch =
          detector.watch(
              peer.machine(), peer.joinOrder() ^ self.joinOrder(), List.of(peer.machine()), this);
      watch.setDestination(0, ADDRESS);
    }

    /** Sends a packet to the other end, which ignores it if it has excluded this service. */
    void send(Consumer<Connection> arrival) {
      cluster
          .network()
          .delivery()
          .sendDatagram(
              self,
              peer,
              () -> {
                if (peer.receiver().responds()) {
                  trackerOf(peer).connectionTo(self).ifPresent(arrival);
                }
              });
    }

    void receive(Heartbeat heartbeat) {
      detector.receive(
          heartbeat, ADDRESS, peer.machine()::equals, HeartbeatViewTracker.this::sendHeartbeat);
    }

    void recordMessage() {
      heardMs = runningMs;
      watch.dataReceived(0);
      watch.messageReceived();
    }

    @Override
    public void requestHeartbeat() {
      // TCP delivers nothing if its acknowledgements are lost.
      if (!cluster.network().isCut(peer.machine(), self.machine())) {
        send(
            remote -> {
              remote.recordMessage();
              remote.send(Connection::recordMessage);
            });
      }
    }

    @Override
    public void reconnect(int link) {
      requestHeartbeat();
    }

    @Override
    public void lost() {
      if (connections.get(peer.machine()) == this
          && runningMs - heardMs < toleratedMs
          && runningMs > heardMs) {
        throw new InvariantViolation(
            "%s lost %s after only %d ms of silence"
                .formatted(self.machine(), peer.machine(), runningMs - heardMs));
      }
      close();
    }

    void close() {
      if (self.isAttached() && connections.remove(peer.machine(), this)) {
        watch.close();
        self.setVisible(peer, false);
        checkReachability();
      }
    }
  }
}
