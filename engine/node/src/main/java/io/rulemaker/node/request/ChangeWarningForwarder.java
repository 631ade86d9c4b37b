package io.rulemaker.node.request;

import io.rulemaker.admin.analysis.SurvivalWarnings;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.runtime.ThreadPriority;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards clients' configuration changes and adds warnings to the reply about failures that the
 * cluster can no longer survive. This runs in the service, where the required classes are already
 * loaded; in the CLI it would take longer than the change itself.
 */
final class ChangeWarningForwarder {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeWarningForwarder.class);

  private final BiConsumer<Command, Consumer<Reply>> member;

  /** A thread without real-time priority, so that the analysis does not block the member thread. */
  private final Executor thread =
      Executors.newSingleThreadExecutor(work -> new DaemonThread(() -> compute(work), "warnings"));

  /**
   * Creates the forwarder.
   *
   * @param member sends a command to the member, with a callback for the reply
   */
  ChangeWarningForwarder(BiConsumer<Command, Consumer<Reply>> member) {
    this.member = member;
  }

  /** Forwards a change and replies once it has completed. */
  void make(Command.ChangeConfiguration change, Consumer<Reply> answer) {
    member.accept(
        new Command.Query(),
        before ->
            member.accept(
                change,
                reply -> {
                  if (reply instanceof Reply.Done done && before instanceof Reply.State state) {
                    thread.execute(
                        () -> answer.accept(new Reply.Done(done.text(), warnings(state, change))));
                  } else {
                    answer.accept(reply);
                  }
                }));
  }

  private static void compute(Runnable work) {
    ThreadPriority.computes();
    work.run();
  }

  private static List<String> warnings(Reply.State before, Command.ChangeConfiguration change) {
    try {
      return SurvivalWarnings.after(before, change.configuration());
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      LOG.error("Cannot analyze failure tolerance after a configuration change", e);
      return List.of();
    }
  }
}
