package io.rulemaker.admin.change;

import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.membership.Reply;

/** A requested change to the cluster. A change has no effect until it is applied. */
@FunctionalInterface
public interface Change {

  void run(ChangeContext context) throws EditException;

  /** Returns a change that consists of a single configuration edit. */
  static Change edit(Edit edit) {
    return context -> context.edit(edit);
  }

  /** Returns a change that is {@link Uninterruptible} while it runs. */
  static Change uninterruptible(Change steps) {
    return context -> {
      try (Uninterruptible ignored = new Uninterruptible(context.listener.warnings())) {
        steps.run(context);
      }
    };
  }

  /** An edit of the configuration. It is reapplied if it conflicts with a concurrent change. */
  @FunctionalInterface
  interface Edit {
    /** Edits the configuration and returns a description for the result and the history. */
    String apply(ConfigurationEdit edit, Reply.State state) throws EditException;
  }

  /** Like {@link #edit}, for an edit that takes whole elements from the user's XML or text. */
  static Change editFromInput(Edit edit) {
    return context -> {
      context.checkSchema();
      context.edit(edit);
    };
  }
}
