package io.rulemaker.harness.sim;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.harness.sim.ServiceModel.Service;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.simulator.FenceCall;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.Watcher;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the notifications of clones and the choice of the primary from the calls of the agents
 * alone.
 */
final class CloneCallChecker implements Watcher {
  private final ServiceModel model;

  /** The instances that have started and are not stopping. */
  private final Set<Instance> running = new HashSet<>();

  /** The instances from the end of their start to the end of their stop. */
  private final Set<Instance> active = new HashSet<>();

  private final Set<Instance> promoted = new HashSet<>();
  private final Set<Notification> announced = new HashSet<>();
  private final Set<Notification> owed = new LinkedHashSet<>();

  /** The instances of crashed hosts that have not been fenced. */
  private final Set<Instance> lost = new HashSet<>();

  private record Instance(String resource, String node) {}

  private record Notification(Instance receiver, Task task, String node) {}

  CloneCallChecker(ServiceModel model) {
    this.model = model;
  }

  @Override
  public void called(String node, OperationRequest request) {
    Instance instance = new Instance(request.resource(), node);
    if (request.is(Task.NOTIFY)) {
      Task task = Task.of(request.meta().get("notify_operation"));
      boolean before = "pre".equals(request.meta().get("notify_type"));
      for (String subject : request.meta().get("notify_" + task + "_uname").split(" ", -1)) {
        Notification notification = new Notification(instance, task, subject);
        if (before) {
          announced.add(notification);
        } else {
          owed.remove(notification);
        }
      }
    } else if (request.is(Task.STOP)) {
      running.remove(instance);
    } else if (request.is(Task.PROMOTE)) {
      checkPromotion(instance);
    }
  }

  private void checkPromotion(Instance instance) {
    Instance best =
        new Instance(instance.resource, Objects.toString(model.bestNode(), instance.node));
    if (!best.equals(instance) && running.contains(best)) {
      throw new InvariantViolation(
          "%s was promoted on %s, although the better instance on %s was running"
              .formatted(instance.resource, instance.node, best.node));
    }
    for (Instance receiver : receivers(instance)) {
      if (!announced.contains(new Notification(receiver, Task.PROMOTE, instance.node))) {
        throw new InvariantViolation(
            receiver + " got no notification before the promotion on " + instance.node);
      }
    }
  }

  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    Instance instance = new Instance(request.resource(), node);
    boolean changed =
        result.exitCode() == ExitCode.OK
            && switch (request.type()) {
              case START -> active.add(instance) | running.add(instance);
              case STOP -> active.remove(instance);
              case PROMOTE -> promoted.add(instance);
              case DEMOTE -> promoted.remove(instance);
              default -> false;
            };
    if (changed) {
      owe(instance, request.type());
    }
  }

  /** Expects a notification, in place of those about the same instance that have become untrue. */
  private void owe(Instance subject, Task task) {
    supersede(subject, each -> task == Task.STOP || each == Tasks.inverse(task));
    if (task == Task.STOP) {
      owed.removeIf(each -> each.receiver.equals(subject));
    }
    receivers(subject)
        .forEach(receiver -> owed.add(new Notification(receiver, task, subject.node)));
  }

  private void supersede(Instance subject, Predicate<Task> tasks) {
    owed.removeIf(
        each ->
            each.receiver.resource.equals(subject.resource)
                && each.node.equals(subject.node)
                && tasks.test(each.task));
  }

  private List<Instance> receivers(Instance subject) {
    boolean notified = model.find(subject.resource).filter(Service::notified).isPresent();
    return running.stream()
        .filter(each -> notified && each.resource.equals(subject.resource))
        .toList();
  }

  @Override
  public void poweredOff(String node) {
    active.stream().filter(each -> each.node.equals(node)).forEach(lost::add);
    Stream.of(running, active, promoted)
        .forEach(set -> set.removeIf(each -> each.node.equals(node)));
    owed.removeIf(each -> each.receiver.node.equals(node) || each.node.equals(node));
  }

  @Override
  public void deviceConfirmed(FenceCall call) {
    List<Instance> stopped = lost.stream().filter(each -> each.node.equals(call.target())).toList();
    stopped.forEach(lost::remove);
    stopped.forEach(each -> owe(each, Task.STOP));
  }

  /** Checks that the instances of a converged cluster have been told what the others did. */
  void checkNotifications() {
    for (Notification missing : owed) {
      if (running.contains(missing.receiver)) {
        throw new InvariantViolation(
            "%s on %s was not notified after the %s on %s"
                .formatted(
                    missing.receiver.resource, missing.receiver.node, missing.task, missing.node));
      }
    }
  }
}
