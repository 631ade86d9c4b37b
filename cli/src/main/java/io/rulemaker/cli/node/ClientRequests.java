package io.rulemaker.cli.node;

import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.port.ConfigurationStore.StoreException;
import io.rulemaker.engine.port.PeerLink;
import io.rulemaker.engine.store.FileConfigurationStore;
import io.rulemaker.rules.PolicySource;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Distributes the commands of this node's clients: the disk answers for versions of the
 * configuration, the chronicle for past events, other hosts for their reports, and the member for
 * all else.
 */
final class ClientRequests {
  private final EventLogger eventLogger;
  private final NodeTimers timers;
  private final FileConfigurationStore store;
  private final TimelineRecorder timelineRecorder;
  private final HostReports reports;
  private final MemberLoop loop;
  private final Supplier<List<PeerLink>> links;
  private final Supplier<List<PolicySource>> policies;
  private final WarnedChange warned = new WarnedChange(this::askMember);

  /**
   * @param links the connections of this node, which the member does not know
   * @param policies the operator's policies that decide
   */
  ClientRequests(
      EventLogger eventLogger,
      NodeTimers timers,
      FileConfigurationStore store,
      TimelineRecorder timelineRecorder,
      HostReports reports,
      MemberLoop loop,
      Supplier<List<PeerLink>> links,
      Supplier<List<PolicySource>> policies) {
    this.eventLogger = eventLogger;
    this.timers = timers;
    this.store = store;
    this.timelineRecorder = timelineRecorder;
    this.reports = reports;
    this.loop = loop;
    this.links = links;
    this.policies = policies;
  }

  /**
   * Passes on the command of a client.
   *
   * @param who the client's name, for messages; may be null
   * @param answer takes the reply, once, on any thread
   */
  void ask(String who, Command command, Consumer<Reply> answer) {
    eventLogger.asked(who, command);
    if (command instanceof Command.History wish) {
      timers.after(0, () -> answer.accept(history(wish)));
    } else if (command instanceof Command.LookBack wish) {
      timers.after(0, () -> answer.accept(timelineRecorder.answer(wish)));
    } else if (command instanceof Command.Collect wish) {
      reports.ask(wish, answer);
    } else if (command instanceof Command.ChangeConfiguration change) {
      warned.make(change, answer);
    } else {
      askMember(command, answer);
    }
  }

  private void askMember(Command command, Consumer<Reply> answer) {
    loop.ask(command, reply -> answer.accept(completed(reply)));
  }

  private Reply completed(Reply reply) {
    return reply instanceof Reply.State state ? state.with(links.get(), policies.get()) : reply;
  }

  private Reply history(Command.History wish) {
    try {
      return new Reply.Versions(store.history(wish.version()));
    } catch (StoreException e) {
      return new Reply.Refused(Reply.Kind.INVALID, e.getMessage());
    }
  }
}
