package io.rulemaker.cib.value;

import java.util.regex.Pattern;

/** The syntax {@code {secret:NAME}}, with which a parameter refers to a secret on each node. */
public final class SecretReference {
  /** Matches a reference, including a malformed one. Group 1 is the name, and group 2 the brace. */
  public static final Pattern PATTERN = Pattern.compile("\\{secret:([^}]*+)(\\})?");

  private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,99}");

  private SecretReference() {}

  /** Returns whether a value, which may be null, contains a reference. */
  public static boolean occursIn(String value) {
    return value != null && value.contains("{secret:");
  }

  /** Returns whether a value consists of one well-formed reference, and so reveals nothing. */
  public static boolean isEntire(String value) {
    return value.startsWith("{secret:")
        && value.endsWith("}")
        && isValidName(value.substring("{secret:".length(), value.length() - 1));
  }

  /**
   * Returns whether a name is valid. A valid name cannot refer to a file outside the secrets
   * directory.
   */
  public static boolean isValidName(String name) {
    return NAME.matcher(name).matches();
  }
}
