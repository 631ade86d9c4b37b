package io.rulemaker.scheduler.model;

/** What an operator can do to release a {@link Holder}. The simulated operator executes these. */
public enum Remedy {
  REFRESH("repair the agent there and run 'rulemaker resource refresh --node %1$s'"),
  START_SERVICE("start or reconnect Rulemaker on %1$s"),
  RELEASE("stop %2$s there manually and run 'rulemaker resource release %2$s %1$s --force'"),
  FENCE("run 'rulemaker fence node %1$s' if it has a power fence device"),
  CONFIRM_DOWN("power it off and run 'rulemaker fence confirm %1$s --force'");

  /** The instruction, as a format for the node and the resource. */
  final String text;

  Remedy(String text) {
    this.text = text;
  }
}
