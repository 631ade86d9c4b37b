package io.rulemaker.cli.recipe;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;

/**
 * Thrown if a recipe or its parameter values are invalid. The one-line message is shown to the
 * user.
 */
public final class RecipeException extends CommandFailure {
  private static final long serialVersionUID = 1L;

  RecipeException(String message) {
    this(message, null);
  }

  RecipeException(String message, Throwable cause) {
    super(ExitCodes.USAGE, message, cause);
  }
}
