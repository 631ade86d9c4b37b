package io.rulemaker.cib.value;

/**
 * The version of a wire or disk format. docs/reference/compatibility.md lists the formats, and
 * states when a version must change.
 *
 * @param name what an operator calls the data, such as "key list"
 * @param number the version that this release reads and writes
 */
public record FormatVersion(String name, int number) {
  /** Checks a version that was read from a file or received from a peer. */
  public void check(int found) throws UnsupportedFormatException {
    if (found != number) {
      throw new UnsupportedFormatException(
          "unsupported %s format %s: expected %s; use the release that wrote it, or a later one"
              .formatted(name, found, number));
    }
  }

  /**
   * Checks a version in text form.
   *
   * @throws NumberFormatException if it is not a number, so that the data is corrupt
   */
  public void check(String found) throws UnsupportedFormatException {
    check(Integer.parseInt(found));
  }
}
