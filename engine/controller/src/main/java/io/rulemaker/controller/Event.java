package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scheduler.model.Holder;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An input event of the controller. */
public sealed interface Event extends Message {

  /**
   * The membership or quorum changed. Simultaneous changes arrive as one event, so that no decision
   * is based on a partial update (L-6, L-33).
   *
   * @param leader the node whose controller receives this event
   * @param joined members and executors that now accept actions
   * @param lost nodes that disappeared and may still be running their resources
   * @param left nodes that stopped their resources and left
   * @param quorate whether the members now have quorum
   * @param histories the {@code node_state} of each joined node that still has its operation
   *     history. It replaces the node's recorded state. Joined nodes without a history are probed.
   * @param awaited executors that may be up, and have not registered with this leader yet
   * @param executors the nodes in the other lists that are executors rather than members
   * @param holders the resource instances that may be active on the joined, lost and left nodes,
   *     according to the exclusion check. Only incident reports use them.
   * @param silencesMs for how long the lost nodes that were reported to be off have been silent.
   *     The others have been silent for the loss detection time.
   */
  record MembershipChanged(
      String leader,
      List<String> joined,
      List<String> lost,
      List<String> left,
      boolean quorate,
      List<Element> histories,
      List<String> awaited,
      List<String> executors,
      List<Holder> holders,
      Map<String, Long> silencesMs)
      implements Event {
    public MembershipChanged {
      Require.name(leader, "leader");
      joined = Require.all(joined, "joined");
      lost = Require.all(lost, "lost");
      left = Require.all(left, "left");
      histories = Require.copyOrEmpty(histories, "histories");
      awaited = Require.copyOrEmpty(awaited, "awaited");
      executors = Require.copyOrEmpty(executors, "executors");
      holders = Require.copyOrEmpty(holders, "holders");
      silencesMs = silencesMs == null ? Map.of() : Require.all(silencesMs, "silencesMs");
    }

    /** Describes a change of quorum, both as an event and as the trigger of a decision. */
    public static String quorumText(boolean quorate) {
      return quorate ? "quorum was acquired" : "quorum was lost";
    }

    /** Creates a change that has no holders, and does not distinguish executors from members. */
    public MembershipChanged(
        String leader,
        List<String> joined,
        List<String> lost,
        List<String> left,
        boolean quorate,
        List<Element> histories) {
      this(
          leader, joined, lost, left, quorate, histories, List.of(), List.of(), List.of(),
          Map.of());
    }

    /** Creates a change in which no joined node has retained its history. */
    public MembershipChanged(
        String leader, List<String> joined, List<String> lost, List<String> left, boolean quorate) {
      this(leader, joined, lost, left, quorate, List.of());
    }

    /** Returns the state that a joined node retained, or null if it retained none. */
    public @Nullable NodeState historyOf(String node) {
      return histories.stream()
          .map(NodeState::new)
          .filter(state -> node.equals(state.name()))
          .findFirst()
          .orElse(null);
    }
  }

  /** A node requests a graceful shutdown: it leaves once its resources have been moved. */
  record ShutdownRequested(String node) implements Event {
    public ShutdownRequested {
      Require.name(node, "node");
    }
  }

  /**
   * A node reports the result of an action, or a changed result of a recurring operation.
   *
   * @param key the key of the action that requested the operation
   * @param node the node on which it ran
   */
  record OperationFinished(
      TransitionKey key, String node, OperationRequest request, OperationResult result)
      implements Event {
    public OperationFinished {
      Require.present(key, "key");
      Require.name(node, "node");
      Require.present(request, "request");
      Require.present(result, "result");
    }
  }

  /** A fencing operation finished. The key is null unless a transition requested it. */
  record FencingFinished(@Nullable TransitionKey key, FencingRequest request, FencingResult result)
      implements Event {
    public FencingFinished {
      Require.present(request, "request");
      Require.present(result, "result");
    }

    /** Returns whether the target is now known to be running no resources. */
    public boolean confirmsTargetDown() {
      return result.succeeded() && !request.unfences();
    }
  }

  /**
   * The configuration was changed.
   *
   * @param configuration the new {@code <configuration>} element
   * @param what a human-readable description, such as {@code resource web was moved to s2}
   * @param origin the program that changed it, such as {@code crm_resource on s1}
   * @param adminEpoch the value to which {@code admin_epoch} was raised; it is never lowered
   */
  record ConfigurationChanged(Element configuration, String what, String origin, long adminEpoch)
      implements Event {
    /** The origin of the changes that the leader makes itself. */
    public static final String LEADER = "rulemaker";

    public ConfigurationChanged {
      Require.present(configuration, "configuration");
    }

    /** Creates a change that keeps {@code admin_epoch}. */
    public ConfigurationChanged(Element configuration, String what, String origin) {
      this(configuration, what, origin, 0);
    }
  }

  /**
   * A transient attribute of a node was set or removed.
   *
   * @param value the new value; null if it was removed
   * @param forAgents whether the attribute is private to agents. A private attribute is replicated
   *     to all members, but is invisible to rules and triggers no decision.
   * @param set the ID of the set in which a new attribute is stored; null for the default set
   * @param unread whether the leader has found that nothing reads the attribute, so that it
   *     triggers no decision
   */
  record AttributeChanged(
      String node,
      String name,
      @Nullable String value,
      boolean forAgents,
      @Nullable String set,
      boolean unread)
      implements Event {
    public AttributeChanged {
      Require.name(node, "node");
      Require.name(name, "name");
      Require.textOrNull(value, "value");
      Require.nameOrNull(set, "set");
    }

    public AttributeChanged(
        String node, String name, @Nullable String value, boolean forAgents, @Nullable String set) {
      this(node, name, value, forAgents, set, false);
    }

    public AttributeChanged(String node, String name, @Nullable String value, boolean forAgents) {
      this(node, name, value, forAgents, null);
    }

    /** Creates a change of an attribute that is visible to rules. */
    public AttributeChanged(String node, String name, @Nullable String value) {
      this(node, name, value, false);
    }
  }

  /**
   * A ticket was granted, revoked, put in standby or activated. A null field is unchanged.
   *
   * @param others further attributes, such as those of a ticket manager; an empty value removes one
   */
  record TicketChanged(
      String ticket,
      @Nullable Boolean granted,
      @Nullable Boolean standby,
      Map<String, String> others)
      implements Event {
    public TicketChanged {
      Require.name(ticket, "ticket");
      others =
          Collections.unmodifiableMap(
              new TreeMap<>(others == null ? Map.of() : Require.all(others, "others")));
      others.forEach(
          (name, value) -> {
            Require.textOrNull(value, "value");
            if (!isAttributeName(name) || (name.equals("granted") && !value.isEmpty())) {
              throw new Require.InvalidFieldException("invalid ticket attribute");
            }
          });
    }

    public TicketChanged(String ticket, @Nullable Boolean granted, @Nullable Boolean standby) {
      this(ticket, granted, standby, Map.of());
    }

    /** Returns whether the state of a ticket can have an attribute with this name. */
    public static boolean isAttributeName(String name) {
      return name.matches("(?!id$|xmlns$)[A-Za-z_][\\w.-]{0,200}");
    }

    /** Returns the attributes to set in the ticket's state. A grant also records its time. */
    Map<String, String> attributes(long nowSeconds) {
      Map<String, String> attributes = new LinkedHashMap<>(others);
      if (granted != null) {
        attributes.put("granted", granted.toString());
      }
      if (Boolean.TRUE.equals(granted)) {
        attributes.put("last-granted", Long.toString(nowSeconds));
      }
      if (standby != null) {
        attributes.put("standby", standby.toString());
      }
      return attributes;
    }
  }

  /**
   * An operator cleared resource history (L-39). Configured resources are then probed again.
   *
   * @param resource null for all resources
   * @param node null for all nodes
   * @param failuresOnly true for a cleanup, which clears only failures; false for a refresh, which
   *     clears all history
   * @param operation limits a cleanup to the resources for which this operation has a fail count,
   *     and keeps their other fail counts. Null for all operations; see {@link #operation(String,
   *     long)}.
   */
  record HistoryCleared(
      @Nullable String resource,
      @Nullable String node,
      boolean failuresOnly,
      @Nullable String operation)
      implements Event {
    public HistoryCleared {
      Require.nameOrNull(resource, "resource");
      Require.nameOrNull(node, "node");
      Require.nameOrNull(operation, "operation");
    }

    public HistoryCleared(@Nullable String resource, @Nullable String node, boolean failuresOnly) {
      this(resource, node, failuresOnly, null);
    }

    /** Returns the name of an operation in a fail count, such as {@code monitor_10000}. */
    public static String operation(String task, long intervalMs) {
      return task + "_" + intervalMs;
    }
  }

  /**
   * An operator or an external monitor reports that a resource has failed.
   *
   * @param resource the ID of the resource's history on the node
   */
  record FailureReported(String resource, String node) implements Event {
    public FailureReported {
      Require.name(resource, "resource");
      Require.name(node, "node");
    }
  }

  /**
   * The nodes that the exclusion check reports as possible holders of resources have changed.
   *
   * @param unblocked whether a holder that prevented an action was released
   */
  record HoldersChanged(List<Holder> holders, boolean unblocked) implements Event {
    public HoldersChanged {
      holders = Require.all(holders, "holders");
    }
  }

  /** Actions that were skipped because they could not be dispatched in time are possible now. */
  record DispatchResumed() implements Event {}

  /** A local policy file changed, or an operator enabled a disabled policy. */
  record PoliciesChanged() implements Event {}

  /** The leader's wall clock was stepped. */
  record ClockStepped() implements Event {}

  /**
   * A pause of decisions begins or ends. Pauses may overlap. The leader pauses while nodes
   * reconnect, and while it processes a backlog of events, so that the backlog needs one decision.
   */
  record DecisionsPaused(boolean paused) implements Event {}

  /** A timer set by the controller has expired. */
  record TimerFired(ControllerTimer timer) implements Event {
    public TimerFired {
      Require.present(timer, "timer");
    }
  }
}
