package io.rulemaker.harness.sim;

import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.Endpoint;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.ViewTracker;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import io.rulemaker.transport.kafka.BrokerSilence;
import io.rulemaker.transport.kafka.KafkaSettings;
import io.rulemaker.transport.kafka.PresenceTracker;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Simulates the heartbeat topics of the Kafka bus. Each service derives its view from them with the
 * production {@link PresenceTracker}. The loop around it follows {@code KafkaChannel}.
 */
final class PresenceTopic implements Watcher {
  private final VirtualCluster cluster;
  private final List<Entry> log = new ArrayList<>();
  private final Map<String, Endpoint> instances = new HashMap<>();

  /** Identifies the current boot of each machine. */
  private final Map<SimulatedMachine, Long> boots = new HashMap<>();

  private long lastMemberWriteMs;
  private long reconnectDeadlineMs;

  private record Entry(Presence presence, long stampMs, long executorsStampMs) {}

  PresenceTopic(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void poweredOff(String node) {
    boots.keySet().removeIf(machine -> machine.name().equals(node));
  }

  /**
   * Returns until when silent nodes stay in the views, in ms. The topic cannot distinguish the
   * isolation of all members from an outage of the brokers.
   */
  long reconnectDeadlineMs() {
    return Math.max(reconnectDeadlineMs, cluster.network().reconnectDeadlineMs());
  }

  private void recordMemberWrite(LossDetection timeout) {
    long nowMs = cluster.time().nowMs();
    if (lastMemberWriteMs > 0 && nowMs - lastMemberWriteMs > timeout.ms() / 2) {
      reconnectDeadlineMs = nowMs + timeout.reconnectMs();
    }
    lastMemberWriteMs = nowMs;
  }

  ViewTracker newClient(Endpoint end) {
    return new Client(end);
  }

  /** Steps the broker's clock forward or back, by up to two minutes. No client reads that clock. */
  void stepClock(RandomChoices random) {
    long byMs = random.skewedLow(200, 120_000) * (random.percent(50) ? 1 : -1);
    cluster.trace().log("broker", () -> "clock is stepped by " + byMs + " ms");
  }

  private final class Client implements ViewTracker {
    private final Endpoint self;
    private final SimulatedMachine machine;
    private final String instance;
    private final PresenceTracker members;
    private final PresenceTracker executors;
    private final BrokerSilence silence;
    private int position;
    private long openedMs;
    private long writtenMs;
    private boolean joining;

    Client(Endpoint self) {
      this.self = self;
      this.machine = ((SimulatedService) self.receiver()).machine();
      this.instance =
          self.joinOrder() + "@" + boots.computeIfAbsent(machine, key -> self.joinOrder());
      this.members = new PresenceTracker(lossDetectionMs(), machine::nowMs);
      this.executors = new PresenceTracker(lossDetectionMs(), machine::nowMs);
      this.silence = new BrokerSilence(machine::nowMs);
      instances.put(instance, self);
    }

    private int lossDetectionMs() {
      return (int)
          Math.max(self.receiver().lossDetection().ms(), KafkaSettings.MIN_LOSS_DETECTION_MS);
    }

    private long heartbeatMs() {
      return KafkaSettings.heartbeatMs(lossDetectionMs(), !machine.votes());
    }

    @Override
    public void join() {
      position = log.size();
      openedMs = machine.nowMs();
      silence.restart();
      poll();
    }

    private void poll() {
      if (self.receiver().responds()) {
        members.setLossDetectionMs(lossDetectionMs());
        executors.setLossDetectionMs(lossDetectionMs());
        if (isConnected()) {
          read();
          writeIfDue();
        }
        updateView();
      }
      if (self.isAttached()) {
        long dueInMs = writtenMs + heartbeatMs() - machine.nowMs();
        cluster
            .time()
            .after(
                dueInMs > 0 ? Math.min(dueInMs, BrokerSilence.TICK_MS) : BrokerSilence.TICK_MS,
                this::poll);
      }
    }

    private boolean isConnected() {
      return !cluster.network().isIsolated(self.machine());
    }

    private void read() {
      for (; position < log.size(); position++) {
        Entry entry = log.get(position);
        if (entry.presence().executor()) {
          executors.recordPresence(entry.presence(), position, entry.stampMs());
        } else {
          members.recordPresence(entry.presence(), position, entry.stampMs());
          executors.tick(entry.executorsStampMs());
          if (entry.presence().duplicates().containsKey(instance)) {
            exitAsDuplicate();
          }
        }
        if (!entry.presence().executor() || !machine.votes()) {
          silence.restart();
        }
      }
    }

    private void exitAsDuplicate() {
      if (machine == cluster.machine(machine.name())) {
        throw new InvariantViolation(machine.name() + " was refused as a duplicate");
      }
      cluster.time().after(0, machine::kill);
    }

    private PresenceTracker ownTracker() {
      return machine.votes() ? members : executors;
    }

    /** An executor does not read its own heartbeats, and is present once it has written one. */
    private boolean isPresent() {
      return machine.votes()
          ? instance.equals(members.instance(self.machine()))
              && members.members().contains(self.machine())
          : writtenMs > 0;
    }

    private void writeIfDue() {
      long sinceMs = machine.nowMs() - writtenMs;
      if (sinceMs >= heartbeatMs() && (isPresent() || !joining || sinceMs >= lossDetectionMs())) {
        joining = !isPresent();
        write(/* leaving= */ false);
      }
    }

    private void write(boolean leaving) {
      writtenMs = machine.nowMs();
      if (machine.votes()) {
        recordMemberWrite(new LossDetection(lossDetectionMs()));
      }
      long rank = joining ? -1 : ownTracker().rank(self.machine());
      Map<String, String> duplicates = new HashMap<>(members.duplicates());
      duplicates.putAll(executors.duplicates());
      Presence presence =
          new Presence(
              self.machine(), instance, rank, leaving, !machine.votes(), position, duplicates);
      log.add(new Entry(presence, members.nextStampMs(), executors.nextStampMs()));
    }

    private void updateView() {
      boolean isolated = silence.ms() > KafkaSettings.silenceLimitMs(lossDetectionMs());
      if (machine.nowMs() - openedMs < 3 * heartbeatMs()) {
        return;
      }
      if (isolated || isPresent()) {
        List<Endpoint> view = isolated ? List.of(self) : present();
        if (!view.equals(self.view()) || isolated != self.hasLostBrokers()) {
          self.setView(view, isolated);
        }
      } else if (machine.votes() && !joining && self.view().size() > 1) {
        self.receiver().outranked();
      }
    }

    private List<Endpoint> present() {
      List<Endpoint> view = new ArrayList<>();
      members.members().forEach(node -> view.add(instances.get(members.instance(node))));
      if (machine.votes()) {
        executors.members().stream()
            .sorted()
            .forEach(node -> view.add(instances.get(executors.instance(node))));
      } else {
        view.add(self);
      }
      return view;
    }

    @Override
    public void handleExit(Endpoint exited, boolean graceful) {
      if (exited == self && graceful && isConnected()) {
        write(/* leaving= */ true);
      }
    }
  }
}
