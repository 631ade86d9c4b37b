package io.rulemaker.node.request;

import io.rulemaker.admin.analysis.TrialDecision;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.acl.AccessControl;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Command.ChangeConfiguration;
import io.rulemaker.membership.Command.OnBehalfOf;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.node.worker.Worker;
import io.rulemaker.scheduler.ClusterSnapshot;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tests a client's configuration change with a {@link TrialDecision}, and passes it to the member
 * if the trial succeeds. If the trial cannot start, the change is applied untested, unless ACLs
 * restrict the user. No method blocks.
 */
record ConfigurationChangeHandler(MemberClient member, Worker worker) {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigurationChangeHandler.class);

  static boolean handles(Command command) {
    return unwrap(command) instanceof ChangeConfiguration;
  }

  private static Command unwrap(Command command) {
    return command instanceof OnBehalfOf user ? user.command() : command;
  }

  void handle(Command command, Consumer<Reply> callback) {
    member.ask(
        new Command.Query(),
        reply -> {
          if (reply instanceof Reply.State state && state.cib() != null) {
            handle(command, state, callback);
          } else if (reply instanceof Reply.Refused) {
            callback.accept(reply);
          } else {
            callback.accept(
                new Reply.Refused(
                    Reply.Kind.NO_LEADER,
                    "the member has no configuration yet; try again in a moment"));
          }
        });
  }

  private void handle(Command command, Reply.State before, Consumer<Reply> callback) {
    ChangeConfiguration change = (ChangeConfiguration) unwrap(command);
    OnBehalfOf user = command instanceof OnBehalfOf wrapper ? wrapper : null;
    CibVersion version = CibVersion.of(before.cib());
    boolean outdated =
        change.expected() != null && !change.expected().equals(version.configuration());
    CompletableFuture.completedFuture(before.cib())
        .thenCompose(
            cib ->
                trial(
                    new TrialDecision(
                        cib, change.configuration(), user, outdated ? change.base() : null)))
        .whenComplete(
            (rejection, wrapped) -> {
              Throwable failure =
                  wrapped instanceof CompletionException ? wrapped.getCause() : wrapped;
              if (failure == null && outdated && change.base() == null && rejection != null) {
                // The trial has mistaken the changes of others for the user's.
                callback.accept(
                    new Reply.Refused(
                        Reply.Kind.CONFLICT,
                        "the configuration was changed concurrently; read it and try again"));
              } else if (failure == null && rejection instanceof Reply.Refused) {
                callback.accept(rejection);
              } else if (failure == null) {
                member.ask(command, callback);
              } else if (hasNotBegun(failure) && (user == null || !hasAcls(before.cib()))) {
                // A busy or broken worker must not block repairs.
                member.ask(command, reply -> callback.accept(warnOfSkippedTrial(reply, failure)));
              } else {
                callback.accept(rejection(failure));
              }
            });
  }

  private CompletableFuture<Reply> trial(TrialDecision trial) {
    return trial.isNeeded() ? worker.submit(trial) : CompletableFuture.completedFuture(null);
  }

  private static boolean hasNotBegun(Throwable failure) {
    return failure instanceof AdminException known && known.kind() == AdminException.Kind.TRY_AGAIN;
  }

  private static boolean hasAcls(Element cib) {
    return AccessControl.enabled(new ClusterSnapshot(Cibs.upgraded(cib), Cibs.nowSeconds()));
  }

  private static Reply warnOfSkippedTrial(Reply reply, Throwable failure) {
    if (!(reply instanceof Reply.Done done)) {
      return reply;
    }
    String warning = "The change was applied without a trial run: " + failure.getMessage();
    LOG.warn("{}", warning);
    return done.withWarnings(List.of(warning));
  }

  private static Reply rejection(Throwable failure) {
    return new Reply.Refused(
        hasNotBegun(failure) ? Reply.Kind.NO_LEADER : Reply.Kind.INVALID,
        "nothing was changed, because a trial run of the scheduler on the new configuration failed: "
            + failure.getMessage());
  }
}
