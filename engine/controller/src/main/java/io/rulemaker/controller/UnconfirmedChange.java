package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A configuration change that is reverted unless a client confirms it. It is stored as attributes
 * of the CIB root, so that every later leader sees it.
 *
 * @param before the version before the change, as {@code A.E} ({@code admin_epoch} and {@code
 *     epoch})
 * @param after the version that the change produced
 * @param untilMs when it will be reverted, in ms since the Unix epoch
 */
public record UnconfirmedChange(String before, String after, long untilMs) {
  private static final String BEFORE = "unconfirmed-before";
  private static final String AFTER = "unconfirmed-change";
  private static final String UNTIL = "unconfirmed-until";

  /** Reads the change from the CIB root; empty if its attributes are missing or malformed. */
  public static Optional<UnconfirmedChange> of(@Nullable Element cib) {
    if (cib == null || cib.get(BEFORE) == null || cib.get(AFTER) == null) {
      return Optional.empty();
    }
    String until = cib.get(UNTIL, "");
    return until.matches("\\d{1,18}")
        ? Optional.of(new UnconfirmedChange(cib.get(BEFORE), cib.get(AFTER), Long.parseLong(until)))
        : Optional.empty();
  }

  public void writeTo(Element cib) {
    cib.set(BEFORE, before).set(AFTER, after).set(UNTIL, Long.toString(untilMs));
  }

  public static void copy(Element from, Element to) {
    remove(to);
    of(from).ifPresent(change -> change.writeTo(to));
  }

  /** Removes the unconfirmed change from the CIB root, once it has been confirmed or reverted. */
  public static void remove(Element cib) {
    cib.set(BEFORE, null).set(AFTER, null).set(UNTIL, null);
  }
}
