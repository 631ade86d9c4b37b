package io.rulemaker.engine.control;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.port.FencingRequest;
import io.rulemaker.engine.port.FencingResult;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.OperationRequest;
import io.rulemaker.engine.port.OperationResult;
import io.rulemaker.engine.port.Require;
import io.rulemaker.engine.port.TransitionKey;
import java.util.List;

/** The events that a controller takes. */
public sealed interface Event extends Message {

  /**
   * The members or the quorum changed. One event has all changes, because a decision that knows
   * only some of them would be wrong (L-6, L-33).
   *
   * @param leader the node whose controller receives this
   * @param joined nodes that are members now, and whose executors answer
   * @param lost nodes that vanished: they may still run their resources
   * @param left nodes that stopped their resources and left
   * @param quorate whether the members have quorum now
   * @param histories states ({@code node_state}) of joined nodes that remember their past; they
   *     replace what was recorded. The other joined nodes are probed.
   */
  record MembershipChanged(
      String leader,
      List<String> joined,
      List<String> lost,
      List<String> left,
      boolean quorate,
      List<Element> histories)
      implements Event {
    public MembershipChanged {
      Require.name(leader, "leader");
      joined = Require.all(joined, "joined");
      lost = Require.all(lost, "lost");
      left = Require.all(left, "left");
      histories = Require.allOrNone(histories, "histories");
    }

    /** Creates a change in which no joined node remembers its past. */
    public MembershipChanged(
        String leader, List<String> joined, List<String> lost, List<String> left, boolean quorate) {
      this(leader, joined, lost, left, quorate, List.of());
    }

    /** The state that a joined node remembers; null if it remembers none. */
    Element historyOf(String node) {
      return histories.stream()
          .filter(state -> node.equals(state.get("uname")))
          .findFirst()
          .orElse(null);
    }
  }

  /** A node wants to leave, after its resources were moved. */
  record ShutdownRequested(String node) implements Event {
    public ShutdownRequested {
      Require.name(node, "node");
    }
  }

  /**
   * An executor reports the result of an order, or a changed result of a recurring operation.
   *
   * @param key of the action that ordered it
   * @param node where it ran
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

  /**
   * A fencing ended.
   *
   * @param key of the action that ordered it; null if none did
   */
  record FencingFinished(TransitionKey key, FencingRequest request, FencingResult result)
      implements Event {
    public FencingFinished {
      Require.present(request, "request");
      Require.present(result, "result");
    }

    /** Whether its target is known to run nothing now. */
    public boolean makesDown() {
      return result.succeeded() && !request.unfences();
    }
  }

  /**
   * The configuration was changed.
   *
   * @param configuration the new element {@code <configuration>}
   * @param what describes the change for people, such as {@code resource web was moved to s2}
   * @param origin the program that changed it, such as {@code crm_resource on s1}
   */
  record ConfigurationChanged(Element configuration, String what, String origin) implements Event {
    public ConfigurationChanged {
      Require.present(configuration, "configuration");
    }
  }

  /**
   * A transient attribute of a node was set.
   *
   * @param value null if it was removed
   * @param forAgents whether it is private to agents: all members know it, but no rule reads it,
   *     and it leads to no decision
   */
  record AttributeChanged(String node, String name, String value, boolean forAgents)
      implements Event {
    public AttributeChanged {
      Require.name(node, "node");
      Require.name(name, "name");
      Require.textOrNull(value, "value");
    }

    /** Creates a change of an attribute that rules read. */
    public AttributeChanged(String node, String name, String value) {
      this(node, name, value, false);
    }
  }

  /**
   * A ticket was changed.
   *
   * @param granted null to leave it as it is
   * @param standby null to leave it as it is
   */
  record TicketChanged(String ticket, Boolean granted, Boolean standby) implements Event {
    public TicketChanged {
      Require.name(ticket, "ticket");
    }
  }

  /**
   * An operator cleared history, so that it is forgotten, or found out again by probes (L-39).
   *
   * @param resource null for all
   * @param node null for all
   * @param failuresOnly clean up: forget failures and nothing else; otherwise refresh: forget all
   */
  record HistoryCleared(String resource, String node, boolean failuresOnly) implements Event {
    public HistoryCleared {
      Require.nameOrNull(resource, "resource");
      Require.nameOrNull(node, "node");
    }

    /** Whether it is about all resources on all nodes. */
    public boolean ofAll() {
      return resource == null && node == null;
    }
  }

  /**
   * An executor was started, or is back: it is probed, and its connection's failures are forgotten.
   *
   * @param node its name, which its connection resource has, too
   */
  record RemoteJoined(String node) implements Event {
    public RemoteJoined {
      Require.name(node, "node");
    }
  }

  /**
   * An executor is out of touch, so that its connection cannot be started anywhere, and its orders
   * get no answers. The monitor of its connection reports that soon, and leads to a decision.
   *
   * @param unknown whether it was not probed since it joined, so that it may run unknown resources
   */
  record RemoteLost(String node, boolean unknown) implements Event {
    public RemoteLost {
      Require.name(node, "node");
    }
  }

  /** An executor is not expected any more: its connection was stopped, or it is not there. */
  record RemoteLeft(String node) implements Event {
    public RemoteLeft {
      Require.name(node, "node");
    }
  }

  /**
   * Other policies of the operator are in force from now on.
   *
   * @param policies the name of the set, made from its content; empty for none
   */
  record PoliciesChanged(String policies) implements Event {
    public PoliciesChanged {
      Require.present(policies, "policies");
    }
  }

  /** The wall clock of the leader was set. */
  record ClockStepped() implements Event {}

  /** A timer ran out that the controller had set. */
  record TimerFired(ControllerTimer timer) implements Event {
    public TimerFired {
      Require.present(timer, "timer");
    }
  }
}
