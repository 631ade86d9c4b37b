package io.rulemaker.cib.value;

import org.jspecify.annotations.NullMarked;

/** The characters that word processors and web pages put in place of ASCII syntax. */
@NullMarked
public final class Typography {
  public static final String DOUBLE_QUOTES = "“”„″";
  public static final String SINGLE_QUOTES = "‘’‚′";

  /** The characters that look like a hyphen. */
  public static final String DASHES = "‐‑‒–—−";

  private Typography() {}

  /** Returns the problem and the remedy for such a character, or for an invisible one. */
  public static String unexpected(char character) {
    String remedy;
    if (Character.isSpaceChar(character)) {
      remedy = "replace it with a plain space";
    } else if (DASHES.indexOf(character) >= 0) {
      remedy = "write a plain hyphen (-), or put the value in quotes";
    } else if ((DOUBLE_QUOTES + SINGLE_QUOTES).indexOf(character) >= 0) {
      remedy = "use plain quotes (\")";
    } else {
      remedy = "remove it";
    }
    return "unexpected character U+%04X (%s); %s"
        .formatted((int) character, Character.getName(character), remedy);
  }
}
