package io.rulemaker.admin.change;

import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.membership.Reply;
import java.util.concurrent.CompletableFuture;

/** A requested change to the cluster. A change has no effect until it is applied. */
@FunctionalInterface
public interface Change {

  void run(ChangeContext context) throws EditException;

  /** Returns a change that consists of a single configuration edit. */
  static Change edit(Edit edit) {
    return context -> context.edit(edit);
  }

  /**
   * Returns a change that delays the exit of this process, such as after Ctrl-C, until it is
   * complete. It protects steps whose intermediate state must not last, such as those of a restart.
   */
  static Change uninterruptible(Change steps) {
    return context -> {
      CompletableFuture<Void> done = new CompletableFuture<>();
      Thread hook = new Thread(() -> context.delayExit(done), "finish-operation");
      Runtime.getRuntime().addShutdownHook(hook);
      try {
        steps.run(context);
      } finally {
        try {
          Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException exiting) {
          done.complete(null);
        }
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
