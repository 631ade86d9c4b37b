package io.rulemaker.scenarios.virtual;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.port.OperationRequest;

/** Sets the promotion score of an instance, as agents of promotable resources do. */
@FunctionalInterface
public interface PromotionScoreAttribute {

  /** Sets a score; null removes it. */
  void set(String node, String attribute, String score);

  /** Updates the score as the agent would after an operation. */
  default void after(OperationRequest request, int exitCode) {
    if (!request.meta().containsKey("promoted_max")) {
      return;
    }
    String attribute = "master-" + request.resource();
    boolean probe = request.probes();
    if (probe) {
      found(request.node(), attribute, exitCode);
    } else if (exitCode == ExitCode.OK) {
      changed(request, attribute);
    }
  }

  /** Restores the lost score of an instance that a probe finds running. */
  private void found(String node, String attribute, int exitCode) {
    switch (exitCode) {
      case ExitCode.OK -> set(node, attribute, "5");
      case ExitCode.PROMOTED -> set(node, attribute, "10");
      default -> {} // no instance to promote
    }
  }

  private void changed(OperationRequest request, String attribute) {
    switch (request.type()) {
      case START, DEMOTE -> set(request.node(), attribute, "5");
      case PROMOTE -> set(request.node(), attribute, "10");
      case STOP -> set(request.node(), attribute, null);
      default -> {} // only role changes affect the score
    }
  }
}
