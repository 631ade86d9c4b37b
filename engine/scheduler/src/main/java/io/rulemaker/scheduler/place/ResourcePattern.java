package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.PosixPattern;
import java.util.List;

/**
 * A regular expression for resource ids ({@code rsc-pattern}, PL-7).
 *
 * @param inverted whether the pattern selects the ids that do not match
 */
public record ResourcePattern(PosixPattern pattern, boolean inverted) {

  /**
   * Compiles a pattern, or returns null if it is invalid. A leading {@code !} inverts the pattern.
   */
  public static ResourcePattern compile(String text) {
    boolean inverted = text.startsWith("!");
    PosixPattern pattern = PosixPattern.compile(inverted ? text.substring(1) : text, false);
    return pattern == null ? null : new ResourcePattern(pattern, inverted);
  }

  /**
   * Matches a resource id. Returns the whole match followed by the submatches (null for an
   * unmatched group), an empty list for an inverted pattern, or null if the pattern does not select
   * the resource.
   */
  public List<String> match(String id) {
    if (inverted) {
      return pattern.matchesAnywhere(id) ? null : List.of();
    }
    return pattern.match(id);
  }
}
