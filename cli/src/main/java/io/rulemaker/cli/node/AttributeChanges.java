package io.rulemaker.cli.node;

import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.cli.node.ToolCall.Result;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.admin.EditException;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.port.Require;
import io.rulemaker.engine.port.TaskTimer;
import io.rulemaker.engine.value.Score;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Changes node attributes on behalf of agents (L-26). No-op changes are skipped, because every
 * change triggers a new scheduler run. The leader delays a dampened change so that later ones can
 * replace it. A change is retried while there is no leader. Thread-safe.
 */
final class AttributeChanges {
  private static final long RETRY_DELAY_MS = 500;
  private static final int ATTEMPTS = 20;
  private static final Pattern SUM = Pattern.compile("value(?:\\+\\+|\\+=(-?\\w+))");

  private final BiConsumer<Command, Consumer<Reply>> member;
  private final TaskTimer timers;
  private final String origin;
  private final Map<String, Change> dampened = new HashMap<>();

  /**
   * Creates an instance that submits changes to a member.
   *
   * @param member submits commands to the member
   * @param origin the author of the changes, as shown to operators
   */
  AttributeChanges(BiConsumer<Command, Consumer<Reply>> member, TaskTimer timers, String origin) {
    this.member = member;
    this.timers = timers;
    this.origin = origin;
  }

  /** A change to an attribute; a null {@code value} removes it. */
  private record Change(String node, String name, String value, Kind kind, long delayMs) {
    private Change {
      Require.name(node, "node");
      Require.name(name, "name");
      Require.textOrNull(value, "value");
    }

    String attribute() {
      return node + "/" + name;
    }
  }

  /** The lifetime of an attribute, and whether the scheduler uses it. */
  enum Kind {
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
  void set(String node, String name, String value, Kind kind, long delayMs, Consumer<Result> done) {
    Change change = new Change(node, name, value, kind, delayMs);
    if (delayMs == 0) {
      attempt(change, 1, done);
      return;
    }
    synchronized (dampened) {
      dampened.put(change.attribute(), change);
    }
    attempt(change, 1, result -> {});
    done.accept(Result.OK);
  }

  /** Returns whether a later change has superseded this dampened change. */
  private boolean isOutdated(Change change) {
    synchronized (dampened) {
      return change.delayMs() > 0 && dampened.get(change.attribute()) != change;
    }
  }

  private void attempt(Change change, int attempt, Consumer<Result> done) {
    ask(state -> command(change, state), attempt, () -> isOutdated(change), done);
  }

  /**
   * Changes the configuration, unless the change has no effect.
   *
   * @param what describes the change for operators
   */
  void configure(String what, Edit edit, Consumer<Result> done) {
    ask(state -> command(what, edit, state), 1, () -> false, done);
  }

  /** Builds the command to send for the current state; returns null if no change is needed. */
  private interface Wish {
    Command in(Reply.State state) throws EditException;
  }

  private void ask(Wish wish, int attempt, BooleanSupplier outdated, Consumer<Result> done) {
    Consumer<Result> failed =
        failure -> {
          if (attempt >= ATTEMPTS || outdated.getAsBoolean()) {
            done.accept(failure);
          } else {
            timers.after(RETRY_DELAY_MS, () -> ask(wish, attempt + 1, outdated, done));
          }
        };
    member.accept(
        new Command.Query(),
        reply -> {
          if (!(reply instanceof Reply.State state) || state.cib() == null) {
            failed.accept(ToolCommands.STATE_UNAVAILABLE);
            return;
          }
          Command command;
          try {
            command = wish.in(state);
          } catch (EditException e) {
            done.accept(new Result(ExitCodes.NO_SUCH_THING, e.getMessage()));
            return;
          }
          if (command == null) {
            done.accept(Result.OK);
            return;
          }
          member.accept(
              command,
              answer -> {
                boolean again =
                    answer instanceof Reply.Refused refused && refused.kind() != Reply.Kind.INVALID;
                (again ? failed : done).accept(ToolCommands.result(answer));
              });
        });
  }

  private Command command(Change change, Reply.State state) throws EditException {
    String before =
        StateView.of(state).attribute(change.node(), change.name(), change.kind()).orElse(null);
    String value = sum(before, change.value());
    // A dampened change is sent even if it has no effect now, because it must replace any pending
    // value.
    if (Objects.equals(before, value) && change.delayMs() == 0) {
      return null;
    }
    if (change.kind() == Kind.PERMANENT) {
      String what =
          change.name() + " of " + change.node() + (value == null ? " removed" : " is " + value);
      return command(what, edit -> edit.nodeAttribute(change.node(), change.name(), value), state);
    }
    Event.AttributeChanged event =
        new Event.AttributeChanged(
            change.node(), change.name(), value, change.kind() == Kind.PRIVATE);
    return change.delayMs() > 0
        ? new Command.Dampen(event, change.delayMs())
        : new Command.Happen(event);
  }

  private Command command(String what, Edit change, Reply.State state) throws EditException {
    ConfigurationEdit edit = new ConfigurationEdit(state.cib());
    change.apply(edit);
    if (edit.result().contentEquals(state.cib().child("configuration"))) {
      return null;
    }
    return Command.ChangeConfiguration.of(state.cib(), edit.result(), what, origin, 0);
  }

  private static String sum(String before, String value) {
    Matcher sum = value == null ? null : SUM.matcher(value);
    if (sum == null || !sum.matches()) {
      return value;
    }
    int now = before == null ? 0 : Score.parse(before).orElse(0);
    int more = sum.group(1) == null ? 1 : Score.parse(sum.group(1)).orElse(0);
    return Score.text(Score.add(now, more));
  }
}
