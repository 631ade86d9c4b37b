package io.rulemaker.node.request;

import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.node.diagnostics.EventLogger;
import io.rulemaker.node.diagnostics.HostReports;
import io.rulemaker.node.diagnostics.TimelineRecorder;
import io.rulemaker.node.runtime.MemberLoop;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.rules.PolicySource;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Routes the commands of this node's clients: configuration history to the on-disk store, past
 * events to the timeline recorder, report requests to the respective host, and everything else to
 * the member.
 */
public final class ClientRequestRouter {
  private final EventLogger eventLogger;
  private final NodeTimers timers;
  private final FileConfigurationStore store;
  private final TimelineRecorder timelineRecorder;
  private final HostReports reports;
  private final MemberLoop loop;
  private final Supplier<List<PeerLink>> links;
  private final Supplier<List<PolicySource>> policies;
  private final ChangeWarningForwarder warned = new ChangeWarningForwarder(this::sendToMember);

  /**
   * Creates a router.
   *
   * @param links supplies this node's connections, which the member does not track
   * @param policies supplies the active user policies
   */
  public ClientRequestRouter(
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
   * Routes a client's command.
   *
   * @param who the client's name, for messages; may be null
   * @param answer receives the reply once, on any thread
   */
  public void ask(String who, Command command, Consumer<Reply> answer) {
    eventLogger.asked(who, command);
    if (command instanceof Command.GetVersions request) {
      timers.after(0, () -> answer.accept(history(request)));
    } else if (command instanceof Command.GetIncidents request) {
      timers.after(0, () -> answer.accept(timelineRecorder.answer(request)));
    } else if (command instanceof Command.GetDiagnostics request) {
      reports.ask(request, answer);
    } else if (command instanceof Command.ChangeConfiguration change) {
      warned.make(change, answer);
    } else {
      sendToMember(command, answer);
    }
  }

  private void sendToMember(Command command, Consumer<Reply> answer) {
    loop.ask(command, reply -> answer.accept(completed(reply)));
  }

  private Reply completed(Reply reply) {
    return reply instanceof Reply.State state ? state.with(links.get(), policies.get()) : reply;
  }

  private Reply history(Command.GetVersions request) {
    try {
      return new Reply.Versions(store.history(request.version()));
    } catch (StoreException e) {
      return new Reply.Refused(Reply.Kind.INVALID, e.getMessage());
    }
  }
}
