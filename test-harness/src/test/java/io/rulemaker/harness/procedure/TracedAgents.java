package io.rulemaker.harness.procedure;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.Watcher;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The model of {@code traced-agent}. The simulator identifies a service by its resource ID, which a
 * procedure may change, so this class keeps the state itself and sets the result of each call.
 */
final class TracedAgents implements Watcher {
  private static final int FAILED_PROMOTED = 9;

  private enum Role {
    STOPPED,
    STARTED,
    PROMOTED
  }

  private record Instance(String service, String node) {}

  private record Call(Instance instance, String action) {}

  private final ActualState simulator;
  private final Consumer<String> events;
  private final Map<Instance, Role> roles = new HashMap<>();
  private final Set<Instance> broken = new HashSet<>();
  private final Map<Call, Integer> faults = new HashMap<>();

  TracedAgents(ActualState simulator, Consumer<String> events) {
    this.simulator = simulator;
    this.events = events;
  }

  @Override
  public void called(String node, OperationRequest request) {
    String service = request.parameters().get("service");
    if (service != null) {
      Call call = new Call(new Instance(service, node), request.task());
      int exitCode = faults.containsKey(call) ? faults.get(call) : run(call);
      String task = request.probes() ? "probe" : request.task();
      simulator.arm(new AgentFault(request.resource(), node, task, exitCode, false, "", 1));
    }
  }

  private int run(Call call) {
    Role role = roleOf(call.instance());
    if (role == Role.STOPPED && !call.action().matches("start|stop")) {
      return ExitCode.NOT_RUNNING;
    }
    return switch (call.action()) {
      case "start" -> become(call, role == Role.PROMOTED ? role : Role.STARTED);
      case "stop" -> become(call, Role.STOPPED);
      case "promote" -> become(call, Role.PROMOTED);
      case "demote" -> become(call, Role.STARTED);
      default -> monitor(role, broken.contains(call.instance()));
    };
  }

  private static int monitor(Role role, boolean isBroken) {
    if (role == Role.PROMOTED) {
      return isBroken ? FAILED_PROMOTED : ExitCode.PROMOTED;
    }
    return isBroken ? ExitCode.ERROR : ExitCode.OK;
  }

  private int become(Call call, Role role) {
    Instance instance = call.instance();
    if (roleOf(instance) != role) {
      setRole(instance, role);
      events.accept(String.join(" ", call.action(), instance.service(), instance.node()));
    }
    return ExitCode.OK;
  }

  private Role roleOf(Instance instance) {
    return roles.getOrDefault(instance, Role.STOPPED);
  }

  private void setRole(Instance instance, Role role) {
    roles.put(instance, role);
    broken.remove(instance);
  }

  @Override
  public void poweredOff(String node) {
    roles.keySet().removeIf(instance -> instance.node().equals(node));
  }

  void setRunning(String service, String node, boolean running) {
    setRole(new Instance(service, node), running ? Role.STARTED : Role.STOPPED);
  }

  void breakService(String service, String node) {
    broken.add(new Instance(service, node));
  }

  void fail(String service, String node, String action, String exitCode) {
    faults.put(new Call(new Instance(service, node), action), Integer.valueOf(exitCode));
  }

  void repair() {
    faults.clear();
  }

  List<String> running() {
    return roles.keySet().stream()
        .filter(each -> roleOf(each) != Role.STOPPED)
        .map(
            each -> StepResult.instance(each.service(), each.node(), roleOf(each) == Role.PROMOTED))
        .toList();
  }
}
