package io.rulemaker.fencing;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.text.ClusterReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Fake fence agents that respond immediately and record their switching actions. The agent name
 * selects the metadata: {@code fence_power} can reboot, {@code fence_onoff} cannot, {@code
 * fence_fabric} unfences, {@code fence_local} unfences on the target, and {@code fence_self} can
 * switch off only on the target. The {@code fail} parameter names an action that fails, and the
 * {@code off} parameter makes every target report as off.
 */
final class FakeAgents implements AgentHost {
  private static final Map<String, String> ACTIONS =
      Map.of(
          "fence_power", "<action name='reboot'/>",
          "fence_onoff", "",
          "fence_fabric", "<action name='on' automatic='1'/>",
          "fence_local", "<action name='on' automatic='1' on_target='1'/>",
          "fence_self", "<action name='off' on_target='1'/>");

  /** The recorded power and fabric actions, each as {@code LABEL ACTION PLUG}. */
  final List<String> calls = new ArrayList<>();

  final FenceAgents agents = new FenceAgents(Path.of("/agents"), this);

  /** Parses crm syntax into the fencing configuration of one node in a cluster of n1, n2 and n3. */
  static FencingConfiguration configuration(String node, String text) {
    try {
      String nodes = "node 1: n1\nnode 2: n2\nnode 3: n3\n";
      return FencingConfiguration.of(
          ClusterReader.parse(nodes + text, "test", ClusterReader.Status.NONE),
          1,
          node,
          problem -> {
            throw new AssertionError(problem);
          });
    } catch (CibException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public boolean isProgram(Path path) {
    return ACTIONS.containsKey(path.getFileName().toString());
  }

  @Override
  public void run(ProcessSpec spec, Consumer<ProcessOutcome> whenDone) {
    Map<String, String> input = new HashMap<>();
    // As with real fence agents, the last plug or port line takes precedence.
    spec.input()
        .lines()
        .map(line -> line.replaceFirst("^port=", "plug=").split("=", 2))
        .forEach(pair -> input.put(pair[0], pair[1]));
    String action = input.get("action");
    String output = "";
    switch (action) {
      case "metadata" ->
          output =
              "<resource-agent><parameters><parameter name='port'/></parameters><actions>"
                  + "<action name='list'/><action name='status'/><action name='monitor'/>"
                  + ACTIONS.get(Path.of(spec.command().get(0)).getFileName().toString())
                  + "</actions></resource-agent>";
      case "list" -> output = "N1,\nN2,\nN3,\nvm-2,\n";
      case "status", "monitor" -> {}
      default -> calls.add(input.get("label") + " " + action + " " + input.get("plug"));
    }
    int exitCode =
        action.equals(input.get("fail"))
            ? 1
            : action.equals("status") && input.containsKey("off") ? 2 : 0;
    whenDone.accept(new ProcessOutcome(ProcessOutcome.Ending.EXITED, exitCode, output, "", 0));
  }
}
