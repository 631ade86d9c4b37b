package io.rulemaker.node.tools;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.value.Require;
import io.rulemaker.cib.value.Score;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.node.channel.PendingReply;
import io.rulemaker.node.tools.ToolCall.Result;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Changes node attributes on behalf of agents (L-26). No-op changes are skipped, because every
 * change triggers a new scheduler run. The leader delays a dampened change so that later ones can
 * replace it. A change is retried while there is no leader. Thread-safe.
 *
 * <p>Configuration changes use the admin API, which blocks, on worker threads. Transient attributes
 * change in every monitor of some agents, so they take a fast path without threads that also keeps
 * them in order.
 */
public final class AttributeChanges {
  private static final long RETRY_DELAY_MS = 500;
  private static final int ATTEMPTS = 20;
  private static final Pattern SUM = Pattern.compile("value(?:\\+\\+|\\+=(-?\\w+))");

  private final BiConsumer<Command, Consumer<Reply>> member;
  private final TaskTimer timers;
  private final Executor workers;
  private final Admin admin;
  private final Map<String, Update> dampened = new HashMap<>();

  /**
   * Creates an instance that submits changes to a member.
   *
   * @param workers runs the configuration changes; may block for as long as the member takes
   */
  public AttributeChanges(
      BiConsumer<Command, Consumer<Reply>> member,
      TaskTimer timers,
      Executor workers,
      Caller caller) {
    this.member = member;
    this.timers = timers;
    this.workers = workers;
    this.admin = new Admin(this::ask, caller);
  }

  /** A change to an attribute; a null {@code value} removes it. */
  private record Update(String node, String name, String value, Kind kind, long delayMs) {
    private Update {
      Require.name(node, "node");
      Require.name(name, "name");
      Require.textOrNull(value, "value");
    }

    public String current(Reply.State state) {
      return StateView.of(state).attribute(node, name, kind).orElse(null);
    }

    String attribute() {
      return node + "/" + name;
    }
  }

  /** The lifetime of an attribute, and whether the scheduler uses it. */
  public enum Kind {
    /** Stored in the configuration. */
    PERMANENT,
    /** Removed when the node restarts. */
    TRANSIENT,
    /** Like {@link #TRANSIENT}, but read only by agents; the scheduler ignores it. */
    PRIVATE
  }

  /** A change of the configuration. */
  @FunctionalInterface
  interface Edit {
    void apply(ConfigurationEdit edit) throws EditException;
  }

  /**
   * Sets an attribute.
   *
   * @param value the new value; null removes the attribute, and {@code value++} and {@code
   *     value+=N} increment it
   * @param delayMs the dampening delay in milliseconds after the last change to this attribute
   */
  public void set(
      String node, String name, String value, Kind kind, long delayMs, Consumer<Result> done) {
    Update change = new Update(node, name, value, kind, delayMs);
    if (kind == Kind.PERMANENT) {
      apply((edit, state) -> editPermanent(change, edit, state), done);
      return;
    }
    if (delayMs == 0) {
      retry(1, () -> false, done, (finished, failed) -> sendTransient(change, finished, failed));
      return;
    }
    synchronized (dampened) {
      dampened.put(change.attribute(), change);
    }
    retry(
        1,
        () -> isOutdated(change),
        result -> {},
        (finished, failed) -> sendTransient(change, finished, failed));
    done.accept(Result.OK);
  }

  /** Returns whether a later change has superseded this dampened change. */
  private boolean isOutdated(Update change) {
    synchronized (dampened) {
      return dampened.get(change.attribute()) != change;
    }
  }

  /**
   * Changes the configuration, unless the change has no effect.
   *
   * @param description describes the change for operators
   */
  void configure(String description, Edit change, Consumer<Result> done) {
    apply(
        (edit, state) -> {
          change.apply(edit);
          return description;
        },
        done);
  }

  private static String editPermanent(Update change, ConfigurationEdit edit, Reply.State state)
      throws EditException {
    String before = change.current(state);
    String value = sum(before, change.value());
    if (!Objects.equals(before, value)) {
      edit.nodeAttribute(change.node(), change.name(), value);
    }
    return (value == null ? "Unset " + change.name() : "Set " + change.name() + "=" + value)
        + " on "
        + change.node();
  }

  /** Validation is skipped: an agent cannot fix errors, and its operation has a timeout. */
  private void apply(Change.Edit edit, Consumer<Result> done) {
    retry(
        1,
        () -> false,
        done,
        (finished, failed) ->
            workers.execute(
                () -> {
                  try {
                    admin.apply(context -> context.editUnvalidated(edit), ChangeOptions.DEFAULT);
                    finished.accept(Result.OK);
                  } catch (AdminException e) {
                    boolean invalidEdit = e.getCause() instanceof EditException;
                    boolean permanent =
                        invalidEdit || e.kind() == INVALID_INPUT || e.kind() == INVALID_ARGUMENT;
                    int exitCode =
                        invalidEdit
                            ? ExitCodes.NO_SUCH_THING
                            : e.kind() == INVALID_ARGUMENT ? ExitCodes.USAGE : ExitCodes.TEMPORARY;
                    (permanent ? finished : failed).accept(new Result(exitCode, e.getMessage()));
                  } catch (RuntimeException e) { // the agent is waiting for a result
                    finished.accept(new Result(ExitCodes.INTERNAL, "internal error: " + e));
                  }
                }));
  }

  private Reply ask(Command command) {
    Reply reply = PendingReply.get(answer -> member.accept(command, answer), LiveClient.TIMEOUT_MS);
    if (reply == null) {
      throw new AdminException(UNREACHABLE, "Timed out waiting for the member.");
    }
    return reply;
  }

  private void sendTransient(Update change, Consumer<Result> finished, Consumer<Result> failed) {
    member.accept(
        new Command.Query(),
        reply -> {
          if (!(reply instanceof Reply.State state) || state.cib() == null) {
            failed.accept(ToolCommands.STATE_UNAVAILABLE);
            return;
          }
          String before = change.current(state);
          String value = sum(before, change.value());
          // A dampened change is always sent, because it must replace any pending value.
          if (Objects.equals(before, value) && change.delayMs() == 0) {
            finished.accept(Result.OK);
            return;
          }
          Event.AttributeChanged event =
              new Event.AttributeChanged(
                  change.node(), change.name(), value, change.kind() == Kind.PRIVATE);
          member.accept(
              change.delayMs() > 0
                  ? new Command.Dampen(event, change.delayMs())
                  : new Command.Happen(event),
              answer -> {
                boolean again =
                    answer instanceof Reply.Refused && !answer.isRefused(Reply.Kind.INVALID);
                (again ? failed : finished).accept(ToolCommands.result(answer));
              });
        });
  }

  /**
   * Runs an attempt, which calls its first argument with a final result and its second with a
   * retriable one.
   */
  private void retry(
      int number,
      BooleanSupplier outdated,
      Consumer<Result> done,
      BiConsumer<Consumer<Result>, Consumer<Result>> attempt) {
    attempt.accept(
        done,
        failure -> {
          if (number >= ATTEMPTS || outdated.getAsBoolean()) {
            done.accept(failure);
          } else {
            timers.after(RETRY_DELAY_MS, () -> retry(number + 1, outdated, done, attempt));
          }
        });
  }

  private static String sum(String before, String value) {
    Matcher sum = value == null ? null : SUM.matcher(value);
    if (sum == null || !sum.matches()) {
      return value;
    }
    int now = before == null ? 0 : Score.parse(before).orElse(0);
    int increment = sum.group(1) == null ? 1 : Score.parse(sum.group(1)).orElse(0);
    return Score.text(Score.add(now, increment));
  }
}
