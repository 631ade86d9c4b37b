package io.rulemaker.analysis.verify;

import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.EnumSet;
import java.util.Set;

/**
 * Recognizes the errors that a sequence of changes can pass through. Clients such as pcs change one
 * object per call, so two objects can disagree until a later call changes the second one.
 */
public final class IntermediateStates {
  private static final Set<Code> CODES =
      EnumSet.of(
          // Fencing, its devices and the settings that need it are configured in any order.
          Code.NO_FENCE_DEVICE,
          Code.REQUIRES_FENCING,
          Code.UNKNOWN_FENCE_DEVICE,
          // A clone is made promotable, or removed, separately from the references to its roles.
          Code.NOT_PROMOTABLE,
          // A constraint is replaced by adding the new one first.
          Code.CYCLE,
          Code.CONFLICTING_CONSTRAINTS);

  private IntermediateStates() {}

  /** Returns whether a later change to another object can resolve an error. */
  public static boolean includes(Problem error) {
    return CODES.contains(error.code());
  }
}
