package io.rulemaker.simulator;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.fencing.disk.DiskMonitor;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.DiskHealth;
import java.util.Objects;

/**
 * Runs the production {@link DiskMonitor} for a member, and publishes its problem. It runs only
 * from a disk fault until the cluster knows of the repair, because its timer prevents time
 * skipping.
 */
final class SimulatedStorageProbe {
  private final SimulatedService service;
  private final SimulatedMachine machine;
  private final TaskTimer process;
  private final DiskMonitor monitor;
  private String problem;
  private boolean scheduled;

  SimulatedStorageProbe(SimulatedService service, TaskTimer process) {
    this.service = service;
    this.machine = service.machine();
    this.process = process;
    this.monitor =
        new DiskMonitor(
            process,
            machine::nowMs,
            whenDone -> machine.disk().testWrite(process, whenDone),
            this::report);
  }

  /** Schedules the next test a whole interval from now, the worst case for a real node. */
  void schedule() {
    if (!scheduled) {
      scheduled = true;
      process.after(DiskMonitor.INTERVAL_MS, () -> service.ask(new Command.Query(), this::test));
    }
  }

  private void test(Reply reply) {
    scheduled = false;
    boolean published = false;
    if (reply instanceof Reply.State state && state.leader() != null && state.cib() != null) {
      published =
          Objects.equals(
              problem,
              NodeState.privateValues(state.cib(), DiskHealth.ATTRIBUTE).get(machine.name()));
      if (!published) {
        publish(); // The attribute is cleared when the member rejoins.
      }
    }
    if (!published || problem != null || monitor.isWriting() || machine.disk().isFaulty()) {
      monitor.test(writeLimitMs());
      schedule();
    }
  }

  private long writeLimitMs() {
    MemberDocument stored = machine.disk().durable();
    return stored == null || stored.cib() == null
        ? service.lossDetection().ms()
        : DiskHealth.writeLimitMs(
            service.lossDetection(), ClusterProperties.of(stored.cib(), machine.wallMs() / 1000));
  }

  private void report(String current) {
    if (!Objects.equals(problem, current)) {
      problem = current;
      machine.cluster().notifyWatchers(watcher -> watcher.diskChanged(machine.name(), current));
      publish();
    }
  }

  private void publish() {
    service.happened(
        new Event.AttributeChanged(machine.name(), DiskHealth.ATTRIBUTE, problem, true));
  }
}
