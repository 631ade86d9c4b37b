package io.rulemaker.node.request;

import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.node.diagnostics.ClusterIncidents;
import io.rulemaker.node.diagnostics.EventLogger;
import io.rulemaker.node.diagnostics.HostReports;
import io.rulemaker.node.worker.Worker;
import io.rulemaker.rules.PolicySource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Routes the commands of this node's clients: version queries to the store, incident queries to the
 * members' records, report requests to the respective host, and everything else to the member.
 *
 * @param configuredMembers the list in node.yaml, which applies until the CIB has its own
 * @param links supplies this node's connections, which the member does not track
 * @param nearMisses supplies the nodes that this node nearly lost
 * @param analyses tests configuration changes
 * @param policies supplies the active custom policies
 */
public record ClientRequestRouter(
    MemberClient member,
    TaskTimer timers,
    FileConfigurationStore store,
    ClusterIncidents incidents,
    HostReports reports,
    Members configuredMembers,
    Supplier<List<PeerLink>> links,
    Supplier<List<NearMissSummary>> nearMisses,
    Worker analyses,
    Supplier<List<PolicySource>> policies)
    implements MemberAccess {

  @Override
  public MemberClient forUser(String user) {
    return (command, callback) -> {
      EventLogger.requested(user, command);
      route(command, callback);
    };
  }

  private void route(Command command, Consumer<Reply> callback) {
    if (command instanceof Command.GetVersions request) {
      timers.after(0, () -> callback.accept(MemberClient.answer(command, () -> history(request))));
    } else if (command instanceof Command.GetIncidents request) {
      timers.after(0, () -> queryIncidents(request, callback));
    } else if (command instanceof Command.GetDiagnostics request) {
      reports.ask(request.node(), request, callback);
    } else if (command instanceof Command.GetWatchdog request) {
      reports.ask(request.node(), request, callback);
    } else if (command instanceof Command.FindMissing request) {
      reports.ask(request.node(), request, callback);
    } else if (ConfigurationChangeHandler.handles(command)) {
      new ConfigurationChangeHandler(this::sendToMember, analyses).handle(command, callback);
    } else {
      sendToMember(command, callback);
    }
  }

  private void queryIncidents(Command.GetIncidents request, Consumer<Reply> callback) {
    CompletableFuture<Reply> reply =
        CompletableFuture.completedFuture(request).thenCompose(incidents::query);
    // The last reply of a member arrives on a thread of the bus, which must not serve the client.
    var unused =
        reply.whenComplete(
            (result, failure) ->
                timers.after(0, () -> callback.accept(MemberClient.answer(request, reply::join))));
  }

  private void sendToMember(Command command, Consumer<Reply> callback) {
    member.ask(
        command,
        reply ->
            callback.accept(MemberClient.answer(command, () -> withLocalState(command, reply))));
  }

  private Reply withLocalState(Command command, Reply reply) {
    if (command.unwrapped() instanceof Command.Query && reply instanceof Reply.Refused refused) {
      return new Reply.Refused(refused.kind(), refused.text() + obstacles());
    }
    if (!(reply instanceof Reply.State state)) {
      return reply;
    }
    if (state.cib() != null && Members.of(state.cib()).isEmpty()) {
      configuredMembers.writeTo(state.cib()); // each reply has its own copy of the CIB
    }
    return state.withLocal(links.get(), policies.get(), nearMisses.get());
  }

  /** Returns why peers are disconnected. An executor without a leader has no status to show it. */
  private String obstacles() {
    Map<String, Set<String>> peers = new TreeMap<>();
    for (PeerLink link : links.get()) {
      if (link.awaited()) {
        peers.computeIfAbsent(link.obstacle(), obstacle -> new TreeSet<>()).add(link.node());
      }
    }
    return peers.entrySet().stream()
        .map(each -> ". Waiting for " + String.join(", ", each.getValue()) + ": " + each.getKey())
        .collect(Collectors.joining());
  }

  private Reply history(Command.GetVersions request) {
    try {
      List<Reply.StoredVersion> versions = store.history(request.version());
      // Returning to an earlier version must not restore a revoked token.
      versions.forEach(version -> ConsoleSettings.removeFrom(version.configuration()));
      return new Reply.Versions(versions);
    } catch (StoreException e) {
      return new Reply.Refused(Reply.Kind.INVALID, e.getMessage());
    }
  }
}
