package io.rulemaker.analysis.simulate;

import io.rulemaker.scheduler.transition.GraphAction;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Decides which actions fail while a transition runs (SO-35, {@code --op-fail}). */
record ExecutionFailures(List<String> specs, Consumer<String> errors) {

  /**
   * Returns the exit code with which an action fails, or null if it succeeds. The first matching
   * specification wins.
   *
   * @param shownName the display name of the action's resource
   */
  Integer exitCodeFor(GraphAction action, String shownName) {
    for (String spec : specs) {
      if (matches(spec, shownName, action) || matches(spec, action.primitive().id(), action)) {
        try {
          return Integer.valueOf(spec.substring(spec.lastIndexOf('=') + 1).trim());
        } catch (NumberFormatException e) {
          errors.accept("Invalid failed operation '" + spec + "' (result code must be integer)");
        }
      }
    }
    return null;
  }

  private static boolean matches(String spec, String resource, GraphAction action) {
    String prefix =
        resource + "_" + action.task() + "_" + action.intervalMs() + "@" + action.node() + "=";
    return spec.toLowerCase(Locale.ROOT).startsWith(prefix.toLowerCase(Locale.ROOT));
  }
}
