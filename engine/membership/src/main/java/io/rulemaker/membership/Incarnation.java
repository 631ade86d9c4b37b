package io.rulemaker.membership;

import io.rulemaker.controller.Holdings;
import io.rulemaker.controller.port.HeldResource;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Relates the instances of a node's service. An incarnation is a series of instances that have
 * handed running resources on to each other. A reboot, or a start with no resources, begins a new
 * one. Fencing a node from its storage stops no process, so it applies to the whole incarnation.
 */
public final class Incarnation {
  private static final String SEPARATOR = "~";

  private Incarnation() {}

  /** Returns the ID of the incarnation to which a service instance belongs. */
  public static String of(String instance) {
    return instance.split(SEPARATOR, 2)[0];
  }

  /**
   * Returns the ID of a new service instance.
   *
   * @param unique an ID that no other instance has used
   * @param previous the previous instance since the last boot; null if there is none
   * @param inherited the resources that the previous instance has left
   */
  public static String nextInstance(
      String unique, @Nullable String previous, Collection<HeldResource> inherited) {
    return previous != null
            && inherited.stream().anyMatch(each -> Holdings.concernsService(each.origin()))
        ? of(previous) + SEPARATOR + unique
        : unique;
  }
}
