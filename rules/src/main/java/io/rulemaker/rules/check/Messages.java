package io.rulemaker.rules.check;

/** Makes text from a policy safe to print in a log or on a terminal. */
public final class Messages {
  private static final int MAX_QUOTED_LENGTH = 100;

  private Messages() {}

  /** Returns a string truncated and sanitized for use in a one-line message. */
  public static String abbreviate(String text) {
    return printable(
        text.length() > MAX_QUOTED_LENGTH ? text.substring(0, MAX_QUOTED_LENGTH) + "…" : text);
  }

  /** Replaces line breaks, control characters and changes of text direction with spaces. */
  public static String printable(String text) {
    String result = text;
    for (int i = 0; i < result.length(); i++) {
      if (isControl(result.charAt(i))) {
        result = result.replace(result.charAt(i), ' ');
      }
    }
    return result;
  }

  private static boolean isControl(int character) {
    return Character.isISOControl(character)
        || (character >= 0x2028 && character <= 0x202E)
        || (character >= 0x2066 && character <= 0x2069);
  }
}
