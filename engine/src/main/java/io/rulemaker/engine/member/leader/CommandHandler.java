package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Effect.FenceNode;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.FencingFinished;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.Reply.Kind;
import io.rulemaker.engine.member.configuration.Access;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.fencing.FencingCoordinator;
import io.rulemaker.engine.port.FencingRequest;
import io.rulemaker.engine.port.FencingResult;
import io.rulemaker.engine.port.FencingResult.Outcome;
import java.util.List;
import java.util.function.Consumer;

/** Executes the commands that clients send to the leader. */
public record CommandHandler(Core core, Leadership leader) {
  /** The default of the option {@code fencing-timeout}, in ms. */
  private static final long FENCING_TIMEOUT_MS = 60_000;

  /** Executes a command once the leader's lease is known to be valid, and replies to the client. */
  void handle(Command command, Consumer<Reply> client) {
    leader.term().whenSure(() -> executeCommand(command, client));
  }

  private void executeCommand(Command command, Consumer<Reply> client) {
    if (command instanceof Command.AskedBy asked) {
      restricted(asked, client);
      return;
    }
    String node = nodeOf(command);
    if (node != null && !isKnownClusterNode(node)) {
      client.accept(invalid("node [" + node + "] is not of this cluster; see the list in status"));
      return;
    }
    if (command instanceof Command.ChangeConfiguration change) {
      leader.replication().request(change, null, client);
    } else if (command instanceof Command.ConfirmChange) {
      leader.replication().confirm(client);
    } else if (command instanceof Command.Happen happen) {
      happen(happen.event(), client);
    } else if (command instanceof Command.Dampen wish) {
      leader.dampening().hold(wish.change(), wish.delayMs(), client);
    } else if (command instanceof Command.FenceNow request) {
      fence(request, client);
    } else if (command instanceof Command.ConfirmDown word) {
      confirm(word.node(), client);
    } else if (command instanceof Command.AddMembers wish) {
      leader.memberChanges().add(wish.members(), client);
    } else if (command instanceof Command.RemoveMember wish) {
      leader.memberChanges().remove(wish.node(), client);
    } else if (command instanceof Command.Record record) {
      client.accept(
          leader
              .control()
              .recorder()
              .page(record.epoch(), record.after(), leader.control().settled()));
    } else {
      client.accept(invalid("the leader takes no command [" + command + "]"));
    }
  }

  /**
   * Returns whether a name belongs to a node of this cluster: a member, an executor, a node that
   * may be running resources, or a node that a resource brings up. An entry in the node list is not
   * sufficient, because the machine with that name may belong to another cluster.
   */
  private boolean isKnownClusterNode(String name) {
    return leader.registry().mayRunResources(name) || leader.control().isLaunchedByResource(name);
  }

  private void restricted(Command.AskedBy asked, Consumer<Reply> client) {
    if (asked.command() instanceof Command.ChangeConfiguration change) {
      leader.replication().request(change, asked, client); // performs its own access check
      return;
    }
    try {
      Access.of(asked, leader.control().cib(), core.wallMs()).check(asked.command());
    } catch (Access.CommandDeniedException e) {
      client.accept(e.reply());
      return;
    }
    executeCommand(asked.command(), client);
  }

  private static Reply invalid(String why) {
    return new Reply.Refused(Kind.INVALID, why);
  }

  /** Returns the node that a command targets, or null if it targets none or all. */
  private static String nodeOf(Command command) {
    if (command instanceof Command.Dampen wish) {
      return wish.change().node();
    } else if (command instanceof Command.FenceNow request) {
      return request.node();
    } else if (command instanceof Command.ConfirmDown word) {
      return word.node();
    } else if (command instanceof Command.Happen happen) {
      Event event = happen.event();
      return event instanceof Event.AttributeChanged change
          ? change.node()
          : event instanceof Event.HistoryCleared cleared
              ? cleared.node()
              : event instanceof Event.ShutdownRequested request ? request.node() : null;
    }
    return null;
  }

  private void happen(Event event, Consumer<Reply> client) {
    if (event instanceof Event.ShutdownRequested request) {
      // Reply first: a node without resources might otherwise exit before the reply reaches it.
      client.accept(new Reply.Done(request.node() + " leaves when its resources are gone"));
      if (leader.attending().has(request.node())) {
        leader.executors().departures().ask(request.node());
      } else {
        leader.control().take(event);
      }
      return;
    }
    if (event instanceof Event.TicketChanged ticket) {
      leader.replication().changeTicket(ticket, client);
      return;
    }
    if (event instanceof Event.HistoryCleared cleared && cleared.appliesToAll()) {
      leader.policies().retryNewest();
    }
    leader.control().take(Attributes.evaluated(event, leader.control().cib()));
    client.accept(new Reply.Done(""));
  }

  private void fence(Command.FenceNow request, Consumer<Reply> client) {
    String node = request.node();
    FenceNode order =
        new FenceNode(
            null,
            leader.epoch(),
            new FencingRequest(
                node,
                request.action(),
                FENCING_TIMEOUT_MS,
                0,
                leader.control().controller().watchdogMs(node)));
    leader
        .fencings()
        .begin(
            order,
            "a client",
            leader.term().instance(node),
            leader.term().followers().names(),
            result -> client.accept(answer(node, request.action(), result)));
    leader.control().take(List.of());
  }

  private static Reply answer(String node, String action, FencingResult result) {
    String what = "fencing of " + node + " (" + action + ")";
    return result.succeeded()
        ? new Reply.Done(what + " is done")
        : invalid(what + " failed: " + result.reason());
  }

  private void confirm(String node, Consumer<Reply> client) {
    if (leader.term().followers().has(node)) {
      client.accept(
          invalid("[" + node + "] is a member and answers, so it is not down; stop it first"));
      return;
    }
    if (leader.attending().isExecutorConnected(node)) {
      client.accept(invalid("[" + node + "] is in touch, so it is not down; stop it first"));
      return;
    }
    FencingResult word = new FencingResult(Outcome.DONE, "confirmed by an operator", null);
    List<FencingCoordinator.Running> over = leader.fencings().confirmed(node);
    if (over.isEmpty()) {
      FencingRequest request = new FencingRequest(node, "off", 0, 0, 0);
      leader.control().take(new FencingFinished(null, request, word));
    }
    for (FencingCoordinator.Running one : over) {
      leader.control().take(one.answers(word));
      if (one.client() != null) {
        one.client().accept(word);
      }
    }
    leader.partition().confirmedDown();
    client.accept(new Reply.Done(node + " counts as down"));
  }
}
