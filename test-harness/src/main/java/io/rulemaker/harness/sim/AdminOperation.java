package io.rulemaker.harness.sim;

import io.rulemaker.admin.change.Change;
import java.util.function.Function;

/**
 * One way in which the simulated operator uses the admin API.
 *
 * @param name the method of the admin API, such as {@code NodeChanges.delete}, or the command if
 *     the API has no method for it; optionally followed by a space and a variant
 * @param weight how often the operation is chosen at random, relative to the others
 * @param factory creates the change; returns null if the operation does not apply to the cluster
 * @param followUp the operation that typically follows, or null
 */
record AdminOperation(
    String name, int weight, Function<Targets, Change> factory, AdminOperation followUp) {

  /** Returns the name without the variant. */
  String method() {
    return name.split(" ", 2)[0];
  }
}
