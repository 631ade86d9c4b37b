package io.rulemaker.admin.recipe;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.scheduler.model.Kind;

/**
 * Thrown if a recipe or its parameter values are invalid. The one-line message is shown to the
 * user.
 */
public final class RecipeException extends AdminException {
  private static final long serialVersionUID = 1L;

  RecipeException(String message) {
    this(message, null);
  }

  RecipeException(String message, Throwable cause) {
    super(Kind.INVALID_ARGUMENT, message, cause);
  }
}
