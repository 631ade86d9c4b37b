package io.rulemaker.tools.fencing;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.fencing.DeviceActions;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.fencing.FenceDevice;
import io.rulemaker.fencing.FencingConfiguration;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.common.ExitStatus;
import java.nio.file.Path;

/**
 * Runs an action without a target on a configured fence device, from this machine.
 *
 * @param agents the directory of the fence agents
 */
record DeviceQuery(Reply.State state, Path agents) {
  private static final long KILL_GRACE_MS = 5_000;

  /** Returns the output of {@code monitor} or {@code list}, or fails with the agent's error. */
  String run(String id, String action, int timeoutSeconds) {
    FenceDevice device =
        FencingConfiguration.of(Cibs.observe(state.cib()), state.node(), problem -> {})
            .devices()
            .stream()
            .filter(each -> each.id().equals(id))
            .findFirst()
            .orElseThrow(
                () -> ExitStatus.NOSUCH.exception("No device '%s' is usable on this node", id));
    try (ProcessRunner processes = new ProcessRunner(KILL_GRACE_MS, 1)) {
      DeviceActions.Result result =
          new DeviceActions(new FenceAgents(agents, processes), () -> System.nanoTime() / 1_000_000)
              .perform(device, action, null, timeoutSeconds * 1000L)
              .join();
      if (!result.succeeded()) {
        throw ExitStatus.ERROR.exception("%s", result.reason());
      }
      return result.output();
    }
  }
}
