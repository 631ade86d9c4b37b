package io.rulemaker.admin.change;

/** Receives the messages and warnings of a change as they occur, even if a later step fails. */
public interface ChangeListener {
  ChangeListener NONE = new ChangeListener() {};

  default void message(String text) {}

  default void warning(String text) {}
}
