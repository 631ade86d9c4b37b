package io.rulemaker.common.release;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A build of Rulemaker. A package names it {@code VERSION-PROGRAM.FILES}, with a digest of its
 * libraries and one of all its files. Other installations name only the version.
 */
public record Release(String name) {
  private static final Pattern PACKAGED = Pattern.compile("(.+-\\p{XDigit}{8})\\.\\p{XDigit}{8}");

  /** Returns the name without the part that differs between Java runtimes and architectures. */
  public String program() {
    Matcher parts = PACKAGED.matcher(name);
    return parts.matches() ? parts.group(1) : name;
  }

  @Override
  public String toString() {
    return name;
  }
}
