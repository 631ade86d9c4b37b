package io.rulemaker.analysis.verify;

import io.rulemaker.scheduler.model.Problem;
import java.util.List;

/**
 * Recognizes the errors that a sequence of changes can pass through. Clients such as pcs change one
 * object per call, so two objects can disagree until a later call changes the second one.
 */
public final class IntermediateStates {
  private static final List<String> PHRASES =
      List.of(
          // Fencing, its devices and the settings that need it are configured in any order.
          "fencing is enabled without any fence device",
          "requires fencing; using stop",
          "is not a configured fence device",
          // A clone is made promotable, or removed, separately from the references to its roles.
          "which is not promotable",
          "only valid for promotable clones",
          // A constraint is replaced by adding the new one first.
          "form a cycle",
          "requires them to run together",
          "but is ordered before it");

  private IntermediateStates() {}

  /** Returns whether a later change to another object can resolve an error. */
  public static boolean includes(Problem error) {
    return PHRASES.stream().anyMatch(phrase -> (error.message() + error.remedy()).contains(phrase));
  }
}
