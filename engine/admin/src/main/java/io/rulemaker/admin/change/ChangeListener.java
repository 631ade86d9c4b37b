package io.rulemaker.admin.change;

import java.util.function.Consumer;

/** Receives the messages and warnings of a change as they occur, even if a later step fails. */
public record ChangeListener(Consumer<String> messages, Consumer<String> warnings) {
  public static final ChangeListener NONE = warnings(warning -> {});

  /** Creates a listener that receives warnings but ignores messages. */
  public static ChangeListener warnings(Consumer<String> warnings) {
    return new ChangeListener(message -> {}, warnings);
  }
}
