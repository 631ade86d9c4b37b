package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.PreviewSimulation.Depth;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Simulates commands on a copy of the member's state. Only read-only requests reach the member, so
 * a preview cannot change anything.
 */
final class Preview implements LiveConnection {
  private final LiveConnection live;
  private final Analyzer analyzer;
  private final long now = Cibs.nowSeconds();
  private final List<Event> events = new ArrayList<>();
  private final List<MissingAgent> missingAgents = new ArrayList<>();
  private Reply.State state;

  /** Creates a preview that starts from the member's state at the time of the first request. */
  Preview(LiveConnection live, Analyzer analyzer) {
    this.live = live;
    this.analyzer = analyzer;
  }

  /**
   * Returns the predicted effects of all commands, and reports the failures that the cluster would
   * no longer survive to {@code warnings}.
   *
   * @param survivability whether to also simulate every single failure, which is slow
   */
  ChangeResult.Prediction predict(Consumer<String> warnings, boolean survivability) {
    if (events.isEmpty()) {
      return ChangeResult.Prediction.NOTHING;
    }
    PreviewSimulation.Result result =
        simulate(survivability ? Depth.SURVIVABILITY : Depth.WARNINGS);
    result.warnings().forEach(warnings);
    return result.prediction();
  }

  /** Keeps resources from starting in the simulation where their start would fail. */
  void assume(List<MissingAgent> missing) {
    missingAgents.addAll(missing);
  }

  /** Returns the configuration version on which the preview is based; empty if it has read none. */
  Optional<String> baseVersion() {
    return Optional.ofNullable(state).map(read -> CibVersion.of(read.cib()).configuration());
  }

  private PreviewSimulation.Result simulate(Depth depth) {
    return analyzer.run(
        new PreviewSimulation(state, now, List.copyOf(events), List.copyOf(missingAgents), depth));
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
        || command instanceof Command.GetWatchdog
        || command instanceof Command.FindMissing
        || command instanceof Command.GetIncidents
        || command instanceof Command.GetRecording) {
      return live.ask(command);
    }
    if (state == null) {
      Reply reply = live.ask(new Command.Query());
      if (!(reply instanceof Reply.State known) || known.cib() == null) {
        return reply;
      }
      state = live.forPrediction(known);
    }
    return command instanceof Command.Query ? simulatedState() : add(command);
  }

  private Reply simulatedState() {
    return events.isEmpty() ? state : state.with(simulate(Depth.ACTIONS).cib(), state.notes());
  }

  private Reply add(Command command) {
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
    Event event = event(command);
    events.add(event);
    if (event instanceof Event.FencingFinished fencing && fencing.confirmsTargetDown()) {
      events.add(released(holder -> holder.node().equals(fencing.request().target())));
    }
    return new Reply.Done("");
  }

  /** Returns the event that executing a command would produce. */
  private Event event(Command command) {
    if (command instanceof Command.ChangeConfiguration change) {
      Element configuration = change.configuration().copy();
      ConfiguredPolicies.keep(state.cib().child("configuration"), configuration);
      return new Event.ConfigurationChanged(configuration, change.what(), change.author());
    } else if (command instanceof Command.SubmitEvent submitted) {
      return submitted.event();
    } else if (command instanceof Command.Dampen dampen) {
      return dampen.change();
    } else if (command instanceof Command.FenceNow fence) {
      return fenced(fence.node(), fence.action());
    } else if (command instanceof Command.ConfirmDown confirmation) {
      return fenced(confirmation.node(), "off");
    } else if (command instanceof Command.ReleaseResource release) {
      return released(holder -> holder.is(release.node(), release.resource()));
    } else if (command instanceof Command.RemoveMember removal) {
      return new Event.ShutdownRequested(removal.node());
    }
    throw INVALID_ARGUMENT.exception("This operation does not support a dry run.");
  }

  private Event released(Predicate<Holder> selected) {
    Set<Holder> holders = Holder.read(state.cib(), Holder.REPORTED);
    boolean unblocked = holders.removeIf(selected);
    return new Event.HoldersChanged(List.copyOf(holders), unblocked);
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
  public boolean isOffline() {
    return live.isOffline();
  }
}
