package io.rulemaker.membership.core;

import io.rulemaker.controller.Effect;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import java.util.LinkedHashSet;
import java.util.Set;

/** Detects requests that the message bus delivers more than once. Not thread-safe. */
public final class DuplicateFilter {
  /**
   * The number of requests to remember. It must exceed the number that can arrive between a request
   * and its duplicate.
   */
  private static final int CAPACITY = 10_000;

  private final Set<String> keys = new LinkedHashSet<>();

  /** Records an action, and returns whether it is new. */
  public boolean isNew(Effect.PerformOperation action) {
    return add(action.term() + " " + action.key() + " " + action.request().key());
  }

  /** Records a fencing, and returns whether it is new. */
  public boolean isNew(Effect.FenceNode action) {
    return add(action.term() + " " + action.key());
  }

  /**
   * Records a forwarded command, and returns whether it is new. A command with a negative ID always
   * counts as new, because its sender repeats it deliberately. So does a poll of the recording,
   * which changes nothing and is sent every second.
   */
  public boolean isNew(String sender, MemberMessage.ForwardRequest command) {
    return command.id() < 0
        || command.command() instanceof Command.GetRecording
        || add(sender + " " + command.id());
  }

  private boolean add(String key) {
    boolean added = keys.add(key);
    if (keys.size() > CAPACITY) {
      keys.remove(keys.iterator().next());
    }
    return added;
  }
}
