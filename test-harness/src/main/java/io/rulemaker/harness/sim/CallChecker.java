package io.rulemaker.harness.sim;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.harness.sim.ServiceModel.Service;
import io.rulemaker.harness.sim.ServiceModel.Type;
import io.rulemaker.simulator.FenceCall;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks orderings, restarts, capacity and live migrations from the calls of the agents alone. It
 * reads neither the status nor the decisions.
 */
final class CallChecker implements Watcher {
  /**
   * How long a call may have been on its way when its prerequisite's host was found down, in ms.
   */
  private static final long IN_TRANSIT_MS = 2_000;

  private final VirtualCluster cluster;
  private final ServiceModel model;

  /** The instances from the call that starts them to the end of their stop. */
  private final Set<Instance> active = new HashSet<>();

  /** The instances that dependents can use: started or promoted, and not being deactivated. */
  private final Set<Instance> usable = new HashSet<>();

  /** The usable instances of crashed hosts, and until when the cluster may not know that, in ms. */
  private final Map<Instance, Long> lost = new HashMap<>();

  private final Set<Instance> departing = new HashSet<>();

  private final Map<Service, Long> startCalledMs = new HashMap<>();
  private final Map<Service, Long> activatedMs = new HashMap<>();

  private record Instance(Service service, String node) {}

  CallChecker(VirtualCluster cluster, ServiceModel model) {
    this.cluster = cluster;
    this.model = model;
  }

  @Override
  public void called(String node, OperationRequest request) {
    model
        .find(request.resource())
        .ifPresent(service -> called(new Instance(service, node), request));
  }

  private void called(Instance instance, OperationRequest request) {
    Service service = instance.service;
    if (request.is(Task.START)) {
      service
          .prerequisites()
          .forEach(
              first ->
                  require(
                      isAvailable(first), "%s was started without %s", service.id(), first.id()));
      startCalledMs.put(service, cluster.time().nowMs());
      occupy(instance, any -> true);
    } else if (request.is(Task.MIGRATE_TO)) {
      departing.add(instance);
      // Guests may swap their nodes, so the others may be about to leave.
      occupy(
          new Instance(service, request.migrationTarget()),
          each -> each.equals(service) || each.type() != Type.GUEST);
    } else if (request.is(service.type() == Type.PROMOTABLE ? Task.DEMOTE : Task.STOP)
        && usable.remove(instance)
        && !isAvailable(service)) {
      for (Service dependent : model.dependentsOf(service)) {
        require(
            !isActive(dependent),
            "%s of %s was called while %s was active",
            request.task(),
            service.id(),
            dependent.id());
      }
    }
  }

  private void occupy(Instance instance, Predicate<Service> counted) {
    if (cluster.machine(instance.node).isOn() && active.add(instance)) {
      int cpus =
          active.stream()
              .filter(each -> each.node.equals(instance.node) && counted.test(each.service))
              .mapToInt(each -> each.service.cpus())
              .sum();
      require(
          cpus <= model.capacity(),
          "%s needs %d of %d CPUs with %s",
          instance.node,
          cpus,
          model.capacity(),
          instance.service.id());
    }
  }

  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    model
        .find(request.resource())
        .ifPresent(service -> ended(new Instance(service, node), request, result));
  }

  private void ended(Instance instance, OperationRequest request, OperationResult result) {
    boolean succeeded = result.exitCode() == ExitCode.OK;
    Service service = instance.service;
    if (request.is(Task.MIGRATE_TO)) {
      departing.remove(instance);
    } else if (request.probes()) {
      learnOfLoss(instance::equals);
      if (result.exitCode() == ExitCode.NOT_RUNNING
          && departing.stream().noneMatch(each -> each.service.equals(service))) {
        active.remove(instance); // A migration has ended before the guest arrived.
      }
    } else if (succeeded && request.is(Task.STOP)) {
      active.remove(instance);
    } else if (succeeded && request.is(Task.MIGRATE_FROM)) {
      active.add(instance);
      usable.add(instance);
    } else if (succeeded
        && request.is(service.type() == Type.PROMOTABLE ? Task.PROMOTE : Task.START)
        && usable.add(instance)) {
      activatedMs.put(service, cluster.time().nowMs());
    }
  }

  @Override
  public void deviceActing(FenceCall call) {
    for (Instance guest : departing) {
      require(
          !guest.node.equals(call.target()),
          "%s was fenced while %s was migrating away",
          guest.node,
          guest.service.id());
    }
  }

  @Override
  public void poweredOff(String node) {
    usable.stream()
        .filter(each -> each.node.equals(node))
        .forEach(each -> lost.put(each, Long.MAX_VALUE));
    Stream.of(active, usable, departing)
        .forEach(set -> set.removeIf(each -> each.node.equals(node)));
  }

  @Override
  public void fenced(String node) {
    learnOfLoss(each -> each.node.equals(node));
  }

  private void learnOfLoss(Predicate<Instance> selected) {
    long untilMs = cluster.time().nowMs() + IN_TRANSIT_MS;
    lost.replaceAll((each, oldMs) -> selected.test(each) ? Math.min(oldMs, untilMs) : oldMs);
  }

  /** Checks that the dependents in a converged cluster were started after their prerequisites. */
  void checkRestarts() {
    for (Service service : model.services()) {
      for (Service first : service.prerequisites()) {
        require(
            !isActive(service)
                || first.type() == Type.CLONE
                || startCalledMs.getOrDefault(service, 0L) >= activatedMs.getOrDefault(first, 0L),
            "%s was not restarted after %s",
            service.id(),
            first.id());
      }
    }
  }

  private boolean isActive(Service service) {
    return active.stream().anyMatch(each -> each.service.equals(service));
  }

  private boolean isAvailable(Service service) {
    return usable.stream().anyMatch(each -> each.service.equals(service))
        || lost.entrySet().stream()
            .anyMatch(
                each ->
                    each.getKey().service.equals(service)
                        && cluster.time().nowMs() < each.getValue());
  }

  private static void require(boolean condition, String format, Object... arguments) {
    if (!condition) {
      throw new InvariantViolation(format.formatted(arguments));
    }
  }
}
