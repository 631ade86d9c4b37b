package io.rulemaker.controller.port;

import java.util.function.Consumer;

/** Executes agent operations on the local node. */
public interface AgentRunner {

  /**
   * Executes an operation once. The caller is responsible for repeating recurring operations.
   *
   * @param whenDone called exactly once with the result, possibly on another thread and possibly
   *     before this method returns. A failure to run the agent is reported as a result, never as an
   *     exception.
   */
  void perform(OperationRequest request, Consumer<OperationResult> whenDone);
}
