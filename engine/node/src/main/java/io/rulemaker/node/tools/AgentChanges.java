package io.rulemaker.node.tools;

import static io.rulemaker.admin.common.AdminException.Kind.NO_QUORUM;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.value.Require;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.tools.ToolCall.Result;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the changes that agents request (L-26), and retries them while there is no leader. No-op
 * changes are skipped, because every change triggers a scheduler run. Thread-safe.
 */
final class AgentChanges {
  private static final Logger LOG = LoggerFactory.getLogger(AgentChanges.class);
  private static final long RETRY_DELAY_MS = 500;
  private static final int MAX_ATTEMPTS = 20;
  private static final Pattern INCREMENT = Pattern.compile("value(?:\\+\\+|\\+=(-?\\w+))");

  private final Admin admin;
  private final Executor background;

  /** The latest dampened update of each attribute, by node and name. */
  private final Map<List<String>, Update> dampened = new ConcurrentHashMap<>();

  /** The lifetime of an attribute, and whether the scheduler uses it. */
  enum Kind {
    /** Stored in the configuration. */
    PERMANENT,
    /** Removed when the node restarts. */
    TRANSIENT,
    /** Like {@link #TRANSIENT}, but read only by agents; the scheduler ignores it. */
    PRIVATE
  }

  /**
   * An update of a node attribute.
   *
   * @param value null removes the attribute; {@code value++} and {@code value+=N} increment it
   * @param delayMs how long the leader delays the update, so that a later one can replace it
   */
  record Update(String node, String name, String value, Kind kind, long delayMs) {
    Update {
      Require.name(node, "node");
      Require.name(name, "name");
      Require.textOrNull(value, "value");
    }
  }

  interface Edit {
    void apply(ConfigurationEdit edit) throws EditException;
  }

  AgentChanges(Admin admin, Executor background) {
    this.admin = admin;
    this.background = background;
  }

  /** Updates an attribute, and waits for the result unless the update is dampened. */
  Result set(Update update) {
    if (update.delayMs() == 0) {
      return apply(context -> send(update, context));
    }
    dampened.put(List.of(update.node(), update.name()), update);
    background.execute(() -> sendDampened(update));
    return Result.OK;
  }

  /**
   * Changes the configuration. Validation is skipped, because agents cannot fix errors and must
   * finish within their timeout.
   */
  Result configure(String description, Edit change) {
    return apply(
        context ->
            context.editUnvalidated(
                (edit, state) -> {
                  change.apply(edit);
                  return description;
                }));
  }

  /** Clears the failures of a resource on a node. Not retried. */
  Result cleanUp(String resource, String node) {
    Command command = new Command.SubmitEvent(new Event.HistoryCleared(resource, node, true));
    admin.apply(context -> context.submit(command, "Cleaned up"), ChangeOptions.DEFAULT);
    return Result.OK;
  }

  private void sendDampened(Update update) {
    try {
      apply(
          context -> {
            if (update.equals(dampened.get(List.of(update.node(), update.name())))) {
              send(update, context);
            }
          });
    } catch (AdminException e) {
      LOG.warn(
          "Dropped a delayed update of attribute '{}' on node {}: {}",
          update.name(),
          update.node(),
          e.getMessage());
    }
  }

  private static void send(Update update, ChangeContext context) throws EditException {
    if (update.kind() == Kind.PERMANENT) {
      context.editUnvalidated((edit, state) -> editPermanent(update, edit, state));
      return;
    }
    String before = currentValue(update, context.state());
    String value = newValue(before, update.value());
    Event.AttributeChanged event =
        new Event.AttributeChanged(
            update.node(), update.name(), value, update.kind() == Kind.PRIVATE);
    if (update.delayMs() > 0) {
      // Send the update even if the value is unchanged, because it must replace any pending update.
      context.submit(new Command.Dampen(event, update.delayMs()), describe(update, value));
    } else if (!Objects.equals(before, value)) {
      context.submit(new Command.SubmitEvent(event), describe(update, value));
    }
  }

  private static String editPermanent(Update update, ConfigurationEdit edit, Reply.State state)
      throws EditException {
    String before = currentValue(update, state);
    String value = newValue(before, update.value());
    if (!Objects.equals(before, value)) {
      edit.nodeAttribute(update.node(), update.name(), value);
    }
    return describe(update, value);
  }

  private static String describe(Update update, String value) {
    String action = value == null ? "Unset " + update.name() : "Set " + update.name() + "=" + value;
    return action + " on " + update.node();
  }

  private static String currentValue(Update update, Reply.State state) {
    return new StateView(state).attribute(update.node(), update.name(), update.kind()).orElse(null);
  }

  private static String newValue(String before, String value) {
    Matcher increment = INCREMENT.matcher(Objects.toString(value, ""));
    if (!increment.matches()) {
      return value;
    }
    int current = before == null ? 0 : Score.parse(before).orElse(0);
    int amount = increment.group(1) == null ? 1 : Score.parse(increment.group(1)).orElse(0);
    return Score.text(Score.add(current, amount));
  }

  private Result apply(Change change) {
    for (int attempt = 1; ; attempt++) {
      try {
        admin.apply(change, ChangeOptions.DEFAULT);
        return Result.OK;
      } catch (AdminException e) {
        if (attempt == MAX_ATTEMPTS || (e.kind() != TRY_AGAIN && e.kind() != NO_QUORUM)) {
          throw e;
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_DELAY_MS));
      }
    }
  }
}
