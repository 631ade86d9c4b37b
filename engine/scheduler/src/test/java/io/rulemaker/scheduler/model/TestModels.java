package io.rulemaker.scheduler.model;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import java.util.Map;

/** Creates resources for tests that need no surrounding configuration. */
public final class TestModels {
  public static final AgentName DUMMY = new AgentName("ocf", "heartbeat", "Dummy");
  public static final AgentName CONNECTION = new AgentName("ocf", "pacemaker", "remote");
  public static final AgentName FENCE_DEVICE = new AgentName("stonith", null, "fence_dummy");

  private TestModels() {}

  /** Creates a top-level primitive with default settings except for the given arguments. */
  public static Primitive primitive(String id, AgentName agent, long reconnectIntervalMs) {
    return new Primitive(
        id,
        null,
        new ResourceConfig(
            new Element("primitive"),
            agent,
            Map.of(),
            Map.of(),
            0,
            0,
            Score.INFINITY,
            0,
            reconnectIntervalMs,
            /* critical= */ true,
            /* notifies= */ false,
            /* migratable= */ false,
            /* promotable= */ false,
            /* unique= */ true,
            MultipleActive.STOP_START,
            /* managed= */ true,
            /* maintenance= */ false,
            ActionPrerequisite.NOTHING,
            /* needsUnfencing= */ false,
            null));
  }

  /** Creates an action directly, without the side effects of {@code ActionFactory.request}. */
  public static Action action(
      Cluster cluster, String key, Resource resource, String operation, Node node) {
    return cluster.newAction(
        resource.plan.getOrCreateKeyed(key, Task.of(operation)), resource, operation, node);
  }
}
