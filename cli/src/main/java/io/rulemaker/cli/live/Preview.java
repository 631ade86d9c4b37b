package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.Console;
import io.rulemaker.engine.cib.CibException;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.port.FencingRequest;
import io.rulemaker.engine.port.FencingResult;
import io.rulemaker.engine.survive.ChangeSimulation;
import java.util.List;

/**
 * Simulates commands on a copy of the member's state. Only read-only requests reach the member, so
 * a preview cannot change anything.
 */
public final class Preview implements LiveConnection {
  private final LiveConnection live;
  private Reply.State state;
  private ChangeSimulation changeSimulation;
  private int told;
  private int explained;

  /**
   * Creates a preview that starts from the cluster state at the time of the first request.
   *
   * @param live the member whose state is read
   */
  public Preview(LiveConnection live) {
    this.live = live;
  }

  /** Returns the simulation of all changes requested so far, or null if there were none. */
  public ChangeSimulation changeSimulation() {
    return changeSimulation;
  }

  /** Returns the actions that the cluster would take, excluding those returned by earlier calls. */
  List<String> news() {
    List<String> all = changeSimulation == null ? List.of() : changeSimulation.actions();
    List<String> news = all.subList(told, all.size());
    told = all.size();
    return news;
  }

  /** Returns the reasons for the actions, excluding those returned by earlier calls. */
  List<String> reasons() {
    List<String> all = changeSimulation == null ? List.of() : changeSimulation.reasons();
    List<String> news = all.subList(explained, all.size());
    explained = all.size();
    return news;
  }

  /** Warns if the changes would reduce the cluster's fault tolerance. */
  void warn(Console console) throws CommandFailure {
    if (changeSimulation != null) {
      console.flush();
      SurvivalWarnings.between(state, changeSimulation.cib())
          .forEach(warning -> console.error("rulemaker: " + warning));
    }
  }

  @Override
  public Reply ask(Command command) throws CommandFailure {
    if (command instanceof Command.ConfirmChange || command instanceof Command.AddMembers) {
      return new Reply.Done("");
    }
    if (command instanceof Command.History
        || command instanceof Command.Collect
        || command instanceof Command.LookBack
        || command instanceof Command.Record) {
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
      return command instanceof Command.Query ? state() : happen(command);
    } catch (CibException e) {
      return new Reply.Refused(Reply.Kind.INVALID, e.getMessage());
    }
  }

  private Reply state() {
    return changeSimulation == null
        ? state
        : state.with(changeSimulation.cib().copy(), state.notes());
  }

  private Reply happen(Command command) throws CommandFailure, CibException {
    if (command instanceof Command.ConfirmDown word && state.members().contains(word.node())) {
      return new Reply.Refused(
          Reply.Kind.INVALID,
          "[" + word.node() + "] is a member and answers, so it is not down; stop it first");
    }
    if (command instanceof Command.RemoveMember wish && !state.members().contains(wish.node())) {
      return new Reply.Done(""); // a disconnected member runs no resources
    }
    if (changeSimulation == null) {
      changeSimulation =
          new ChangeSimulation(
              LiveSession.upgraded(state.cib()),
              LiveSession.nowSeconds(),
              EffectivePolicies.of(state.policies(), List.of()),
              state.surroundings());
    }
    Event event = event(command);
    changeSimulation.happen(
        event,
        event instanceof Event.ConfigurationChanged change
            ? EffectivePolicies.after(
                state, CibBackedCluster.with(changeSimulation.cib(), change.configuration()))
            : EffectivePolicies.after(state, changeSimulation.cib()));
    return new Reply.Done("");
  }

  /** Returns the event that executing a command would produce. */
  private static Event event(Command command) {
    if (command instanceof Command.ChangeConfiguration change) {
      return new Event.ConfigurationChanged(change.configuration(), change.what(), change.origin());
    } else if (command instanceof Command.Happen happen) {
      return happen.event();
    } else if (command instanceof Command.Dampen dampen) {
      return dampen.change();
    } else if (command instanceof Command.FenceNow fence) {
      return fenced(fence.node(), fence.action());
    } else if (command instanceof Command.ConfirmDown word) {
      return fenced(word.node(), "off");
    } else if (command instanceof Command.RemoveMember wish) {
      return new Event.ShutdownRequested(wish.node());
    }
    throw new IllegalArgumentException("no preview of [" + command + "] is known");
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

  @Override
  public void close() {
    live.close();
  }
}
