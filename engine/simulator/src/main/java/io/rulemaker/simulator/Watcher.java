package io.rulemaker.simulator;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;

/**
 * Receives the events of a {@link VirtualCluster}. An implementation may abort the simulation by
 * throwing an exception.
 */
public interface Watcher {

  /** Called before a member processes an input. */
  default void stepped(String node, MemberInput input) {}

  /** Called for each output of a member. */
  default void wanted(String node, MemberOutput output) {}

  /**
   * Called when a step of a member fails. The default implementation throws an {@link
   * InvariantViolation}.
   */
  default void failed(String node, MemberOutput.Failed failure) {
    throw new InvariantViolation(
        node + " failed during " + failure.during() + ": " + failure.cause(), failure.cause());
  }

  /** Called when a leader emits an effect to be logged. */
  default void onEffect(SimulatedService service, Effect effect) {}

  /** Called when a member sends a message, or passes an action to its own runner or fencer. */
  default void sent(SimulatedService service, Message message) {}

  /**
   * Called when a resource action arrives at a node.
   *
   * @param instance the executor's current incarnation, or null for a member
   */
  default void ordered(String instance, Effect.PerformOperation action) {}

  /** Called when a fencing request arrives at a member's fencer. */
  default void fencing(SimulatedService service, Effect.FenceNode action) {}

  /** Called when a fence device receives a command to fence a machine. */
  default void deviceCalled(FenceCall call) {}

  /** Called just before a fence device switches the power or the storage of its target. */
  default void deviceActing(FenceCall call) {}

  /** Called when a fencer learns that its command has succeeded. */
  default void deviceConfirmed(FenceCall call) {}

  /** Called when the witness has responded. The response may still be lost. */
  default void witnessResponded(WitnessVoteRequest request, WitnessVoteResponse response) {}

  /** Called when a resource agent is invoked. */
  default void called(String node, OperationRequest request) {}

  /** Called when a resource agent has finished. */
  default void ended(String node, OperationRequest request, OperationResult result) {}

  /** Called when a machine has lost power. */
  default void poweredOff(String node) {}

  /** Called when a service is killed or crashes while its machine keeps running. */
  default void killed(String node) {}

  /** Called when a member detects a problem of its disk, or with null when the disk recovers. */
  default void diskChanged(String node, String problem) {}

  /** Called when a machine has been removed from the member list. Its name may later be reused. */
  default void retired(String node) {}

  /** Called when the cluster receives confirmation that a machine is not running any resources. */
  default void fenced(String node) {}

  /** Called before an operator confirms that a machine is off. The command may still be refused. */
  default void confirming(String node) {
    fenced(node);
  }

  /** Called when a service has exited on its own. */
  default void left(String node, MemberOutput.Leave leave) {}

  /** Called after each event to check the cluster's invariants. */
  default void check() {}
}
