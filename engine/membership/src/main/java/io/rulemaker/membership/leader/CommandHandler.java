package io.rulemaker.membership.leader;

import static io.rulemaker.membership.Reply.invalid;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Reply.Kind;
import io.rulemaker.membership.configuration.Access;
import io.rulemaker.membership.configuration.SizeLimits;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.leader.control.Attributes;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.control.PolicySelector;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.replication.MemberChanges;
import io.rulemaker.membership.leader.replication.QuorumChanges;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Executes the commands that clients send to the leader. */
public record CommandHandler(
    LocalNode self,
    Term term,
    LeaderController control,
    PolicySelector policies,
    NodeRegistry registry,
    Replication replication,
    MemberChanges memberChanges,
    QuorumChanges quorumChanges,
    ControlLoop loop,
    FencingHandler fencing,
    Dampening dampening) {

  /** Executes a command once the leader's lease is known to be valid, and replies to the client. */
  public void handle(Command command, Consumer<Reply> client) {
    term.whenLeaseValid(new LeaderWork.ExecuteCommand(command, client));
  }

  void executeCommand(Command command, Consumer<Reply> client) {
    if (command instanceof Command.OnBehalfOf delegated) {
      executeOnBehalf(delegated, client);
      return;
    }
    String node = command.targetNode();
    if (node != null && !isKnownClusterNode(node)) {
      client.accept(
          invalid(
              "node '" + node + "' is not in this cluster; 'rulemaker status' lists the nodes"));
      return;
    }
    String violation = SizeLimits.violation(control.cib(), command.event()).orElse(null);
    if (violation != null) {
      client.accept(invalid(violation));
    } else if (command instanceof Command.ChangeConfiguration change) {
      replication.request(change, null, client);
    } else if (command instanceof Command.ConfirmChange) {
      replication.confirm(client);
    } else if (command instanceof Command.EnablePolicy request) {
      enable(request.file(), client);
    } else if (command instanceof Command.SubmitEvent submitted) {
      inject(submitted.event(), client);
    } else if (command instanceof Command.Dampen request) {
      dampening.delay(request.change(), request.delayMs(), client);
    } else if (command instanceof Command.FenceNow request) {
      fencing.fence(request, client);
    } else if (command instanceof Command.ConfirmDown confirmation) {
      fencing.confirm(confirmation.node(), client);
    } else if (command instanceof Command.ReleaseResource request) {
      client.accept(release(request));
    } else if (command instanceof Command.ClearFencingHistory request) {
      client.accept(fencing.clearFencingHistory(request.node()));
    } else if (command instanceof Command.AddMembers request) {
      memberChanges.add(request.members(), client);
    } else if (command instanceof Command.RemoveMember request) {
      memberChanges.remove(request.node(), client);
    } else if (command instanceof Command.ChangeQuorum request) {
      quorumChanges.change(request.settings(), client);
    } else if (command instanceof Command.Leave request) {
      leave(request.node(), client);
    } else if (command instanceof Command.StopCluster) {
      stopCluster(client);
    } else if (command instanceof Command.GetRecording record) {
      client.accept(recordedSteps(record));
    } else {
      client.accept(invalid("the leader does not support the command '" + command + "'"));
    }
  }

  /**
   * Returns the next page of the recording. It is not complete up to the present while deferred
   * work remains, because that work may include failures that were reported during a decision.
   * Neither is it while a follower is silent, whose results may be delayed.
   */
  private Reply.Recorded recordedSteps(Command.GetRecording request) {
    Reply.Recorded page = control.recorder().page(request, loop.isSettled());
    return term.guard().hasNoDeferredWork()
            && term.followers().silentSince(self.nowMs() - self.lossDetectionMs()).isEmpty()
        ? page
        : new Reply.Recorded(page.leader(), page.term(), page.last(), page.lines(), false, 0);
  }

  /**
   * Returns whether a name belongs to a node of this cluster: a member, an executor, a node that
   * may be running resources, or a configured remote node. An entry for a member in the node list
   * is not sufficient, because the machine with that name may belong to another cluster.
   */
  private boolean isKnownClusterNode(String name) {
    return registry.mayRunResources(name) || control.isRemote(name);
  }

  private void executeOnBehalf(Command.OnBehalfOf delegated, Consumer<Reply> client) {
    if (delegated.command() instanceof Command.ChangeConfiguration change) {
      replication.request(change, delegated, client); // Replication performs its own access check.
      return;
    }
    try {
      new Access(delegated, control.cib(), self.wallMs()).check(delegated.command());
    } catch (Access.CommandDeniedException e) {
      client.accept(e.reply());
      return;
    }
    if (delegated.command() instanceof Command.Dampen && dampening.isFullForUsers()) {
      client.accept(invalid("too many dampened attributes are pending; try again later"));
      return;
    }
    executeCommand(delegated.command(), client);
  }

  private void leave(String node, Consumer<Reply> client) {
    String reason = registry.leaveRequests().whyNeededForQuorum(node);
    if (reason != null) {
      client.accept(new Reply.Refused(Kind.NO_QUORUM, reason));
    } else {
      inject(new Event.ShutdownRequested(node), client);
    }
  }

  /** Requests all shutdowns in one step, so that resources stop in order and none moves. */
  private void stopCluster(Consumer<Reply> client) {
    if (!term.quorate()) {
      String reason = "this partition has no quorum; run 'rulemaker cluster leave' on each host";
      client.accept(new Reply.Refused(Kind.NO_QUORUM, reason));
      return;
    }
    Set<String> nodes = registry.leaveRequests().stayingNodes();
    client.accept(new Reply.Done(""));
    loop.submit(nodes.stream().<Event>map(Event.ShutdownRequested::new).toList());
  }

  private void inject(Event event, Consumer<Reply> client) {
    if (event instanceof Event.ShutdownRequested request) {
      // Reply first: a node without resources might otherwise exit before the reply reaches it.
      client.accept(
          new Reply.Done(request.node() + " will shut down after its resources have stopped"));
      loop.submit(event);
      return;
    }
    if (event instanceof Event.TicketChanged ticket) {
      replication.changeTicket(ticket, client);
      return;
    }
    if (event instanceof Event.AttributeChanged change) {
      dampening.supersede(change);
    }
    loop.submit(Attributes.evaluated(event, control.cib()));
    client.accept(new Reply.Done(""));
  }

  private void enable(String file, Consumer<Reply> client) {
    if (policies.enable(file)) {
      loop.submit(new Event.PoliciesChanged());
      client.accept(new Reply.Done(""));
    } else {
      client.accept(invalid("policy '" + file + "' is not disabled"));
    }
  }

  private Reply release(Command.ReleaseResource request) {
    if (!term.quorate()) {
      return new Reply.Refused(Kind.NO_QUORUM, "a resource cannot be released without quorum");
    }
    if (control.controller().decision() == null
        || !loop.holders().release(request.node(), request.resource())) {
      String reason = "'%s' is not blocked by '%s'; see the warnings of 'rulemaker status'";
      return invalid(reason.formatted(request.resource(), request.node()));
    }
    loop.submit(List.of());
    return new Reply.Done("");
  }
}
