package io.rulemaker.scenarios.virtual;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import java.util.ArrayList;
import java.util.List;

/** Passes each event to several watchers, in the order in which they were added. */
final class CompositeSimulationListener implements Watcher {
  private final List<Watcher> all = new ArrayList<>();

  void add(Watcher watcher) {
    all.add(watcher);
  }

  @Override
  public void stepped(String node, MemberInput input) {
    for (Watcher each : all) {
      each.stepped(node, input);
    }
  }

  @Override
  public void wanted(String node, MemberOutput output) {
    for (Watcher each : all) {
      each.wanted(node, output);
    }
  }

  @Override
  public void failed(String node, MemberOutput.Failed failure) {
    if (all.isEmpty()) {
      Watcher.super.failed(node, failure);
    }
    for (Watcher each : all) {
      each.failed(node, failure);
    }
  }

  @Override
  public void onEffect(SimulatedService service, Effect effect) {
    for (Watcher each : all) {
      each.onEffect(service, effect);
    }
  }

  @Override
  public void sent(SimulatedService service, Message message) {
    for (Watcher each : all) {
      each.sent(service, message);
    }
  }

  @Override
  public void ordered(String instance, Effect.PerformOperation action) {
    for (Watcher each : all) {
      each.ordered(instance, action);
    }
  }

  @Override
  public void fencing(SimulatedService service, Effect.FenceNode action) {
    for (Watcher each : all) {
      each.fencing(service, action);
    }
  }

  @Override
  public void called(String node, OperationRequest request) {
    for (Watcher each : all) {
      each.called(node, request);
    }
  }

  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    for (Watcher each : all) {
      each.ended(node, request, result);
    }
  }

  @Override
  public void poweredOff(String node) {
    for (Watcher each : all) {
      each.poweredOff(node);
    }
  }

  @Override
  public void retired(String node) {
    for (Watcher each : all) {
      each.retired(node);
    }
  }

  @Override
  public void fenced(String node) {
    for (Watcher each : all) {
      each.fenced(node);
    }
  }

  @Override
  public void left(String node, MemberOutput.Leave leave) {
    for (Watcher each : all) {
      each.left(node, leave);
    }
  }

  @Override
  public void check() {
    for (Watcher each : all) {
      each.check();
    }
  }
}
