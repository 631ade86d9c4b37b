package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.analysis.SurvivalWarnings;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.analysis.survive.ChangeSimulation;
import io.rulemaker.cib.CibException;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.List;

/**
 * Simulates commands on a copy of the member's state. Only read-only requests reach the member, so
 * a preview cannot change anything.
 */
public final class Preview implements LiveConnection {
  private final LiveConnection live;
  private Reply.State state;
  private ChangeSimulation simulation;

  /** Creates a preview that starts from the member's state at the time of the first request. */
  public Preview(LiveConnection live) {
    this.live = live;
  }

  /** Returns the predicted effects of all commands simulated so far. */
  public ChangeResult.Prediction prediction() {
    return simulation == null
        ? new ChangeResult.Prediction(List.of(), List.of(), List.of(), List.of())
        : new ChangeResult.Prediction(
            simulation.actions(), simulation.reasons(), simulation.effects(), simulation.fenced());
  }

  /** Returns warnings if the commands would reduce the cluster's fault tolerance. */
  List<String> survivalWarnings() {
    return simulation == null ? List.of() : SurvivalWarnings.between(state, simulation.cib());
  }

  @Override
  public Reply ask(Command command) {
    if (command instanceof Command.ConfirmChange
        || command instanceof Command.EnablePolicy
        || command instanceof Command.AddMembers) {
      return new Reply.Done("");
    }
    if (command instanceof Command.GetVersions
        || command instanceof Command.GetDiagnostics
        || command instanceof Command.GetIncidents
        || command instanceof Command.GetRecording) {
      return live.ask(command);
    }
    if (state == null) {
      Reply reply = live.ask(new Command.Query());
      if (!(reply instanceof Reply.State known) || known.cib() == null) {
        return reply;
      }
      state = known;
    }
    try {
      return command instanceof Command.Query ? simulatedState() : simulate(command);
    } catch (CibException e) {
      return new Reply.Refused(Reply.Kind.INVALID, e.getMessage());
    }
  }

  private Reply simulatedState() {
    return simulation == null ? state : state.with(simulation.cib().copy(), state.notes());
  }

  private Reply simulate(Command command) throws CibException {
    if (command instanceof Command.ConfirmDown confirmation
        && state.members().contains(confirmation.node())) {
      return new Reply.Refused(
          Reply.Kind.INVALID,
          "Node '" + confirmation.node() + "' is connected, so it is not down. Stop it first.");
    }
    if (command instanceof Command.RemoveMember removal
        && !state.members().contains(removal.node())) {
      return new Reply.Done(""); // Nothing to simulate: a disconnected member runs no resources.
    }
    if (simulation == null) {
      simulation =
          new ChangeSimulation(
              Cibs.upgraded(state.cib()),
              Cibs.nowSeconds(),
              EffectivePolicies.of(state.policies()),
              state.surroundings());
    }
    Event event = event(command);
    simulation.happen(
        event,
        event instanceof Event.ConfigurationChanged change
            ? EffectivePolicies.after(state, Cibs.with(simulation.cib(), change.configuration()))
            : EffectivePolicies.after(state, simulation.cib()));
    return new Reply.Done("");
  }

  /** Returns the event that executing a command would produce. */
  private static Event event(Command command) {
    if (command instanceof Command.ChangeConfiguration change) {
      return new Event.ConfigurationChanged(change.configuration(), change.what(), change.origin());
    } else if (command instanceof Command.SubmitEvent happen) {
      return happen.event();
    } else if (command instanceof Command.Dampen dampen) {
      return dampen.change();
    } else if (command instanceof Command.FenceNow fence) {
      return fenced(fence.node(), fence.action());
    } else if (command instanceof Command.ConfirmDown confirmation) {
      return fenced(confirmation.node(), "off");
    } else if (command instanceof Command.RemoveMember removal) {
      return new Event.ShutdownRequested(removal.node());
    }
    throw INVALID_ARGUMENT.exception("This operation does not support a dry run.");
  }

  private static Event fenced(String node, String action) {
    return new Event.FencingFinished(
        null,
        new FencingRequest(node, action, 0, 0, 0),
        new FencingResult(FencingResult.Outcome.DONE, "", null));
  }

  @Override
  public boolean isOnThisMachine() {
    return live.isOnThisMachine();
  }

  @Override
  public boolean isDraft() {
    return live.isDraft();
  }
}
