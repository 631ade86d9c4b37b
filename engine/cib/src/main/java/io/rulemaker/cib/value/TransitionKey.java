package io.rulemaker.cib.value;

/**
 * Identifies an action in a transition (L-14). Each entry of the operation history records the key
 * of the action that requested it (ST-23, ST-25).
 *
 * @param action the number of the action in its graph
 * @param transition the transition number; -1 for an operation that no transition requested
 * @param targetRc the return code that counts as success
 * @param controller the ID of the controller that scheduled the transition; a UUID in a live
 *     cluster
 */
public record TransitionKey(int action, long transition, int targetRc, String controller) {
  private static final int UNREADABLE = -1;

  public TransitionKey {
    Require.present(controller, "controller");
  }

  /**
   * Parses the key from a {@code transition-magic} value ({@code STATUS:RC;KEY}). Returns null if
   * the value is malformed.
   */
  public static TransitionKey fromTransitionMagic(String magic) {
    int semicolon = magic == null ? -1 : magic.indexOf(';');
    String[] parts = semicolon < 0 ? new String[0] : magic.substring(semicolon + 1).split(":", 4);
    if (parts.length < 4 || parts[3].isEmpty()) {
      return null;
    }
    try {
      return new TransitionKey(
          Integer.parseInt(parts[0]),
          Integer.parseInt(parts[1]),
          Integer.parseInt(parts[2]),
          parts[3]);
    } catch (NumberFormatException malformed) {
      return null;
    }
  }

  /**
   * Parses the {@code TARGET_RC} field of a key's text form; returns -1 if the text is malformed.
   */
  public static int targetRc(String text) {
    if (text == null) {
      return UNREADABLE;
    }
    int first = text.indexOf(':');
    int second = text.indexOf(':', first + 1);
    int third = text.indexOf(':', second + 1);
    if (first < 0 || second < 0 || third < 0) {
      return UNREADABLE;
    }
    try {
      return Integer.parseInt(text, second + 1, third, 10);
    } catch (NumberFormatException malformed) {
      return UNREADABLE;
    }
  }

  /** Returns the key as recorded in the history: {@code ACTION:TRANSITION:TARGET_RC:UUID}. */
  @Override
  public String toString() {
    return action + ":" + transition + ":" + targetRc + ":" + controller;
  }
}
