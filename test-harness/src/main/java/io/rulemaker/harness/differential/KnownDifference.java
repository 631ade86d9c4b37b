package io.rulemaker.harness.differential;

import io.rulemaker.cib.Element;
import java.util.List;

/**
 * Explains why release 2.1.5 of the peer scheduler deviates from the specification. Some
 * differences appear only in lines of a certain form. Others can affect the entire decision, and
 * are recognised by disappearing when their cause is removed.
 */
interface KnownDifference {
  /** Returns a short description of the reason. */
  String reason();

  /** Returns the difference lines that this reason does not explain. */
  default List<String> unexplained(Element cib, List<String> differences) {
    return differences;
  }

  /**
   * Removes the cause of this difference from a CIB.
   *
   * @return whether the CIB contained the cause
   */
  default boolean removeCause(Element cib) {
    return false;
  }
}
