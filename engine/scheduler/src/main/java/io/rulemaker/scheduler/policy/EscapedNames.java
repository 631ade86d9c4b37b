package io.rulemaker.scheduler.policy;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Percent-encodes the characters that separate names in a {@link PolicyRecord}. */
final class EscapedNames {
  private static final Pattern SPECIAL = Pattern.compile("[\\x00-\\x20%,:]");
  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

  private EscapedNames() {}

  static String encode(String name) {
    return SPECIAL
        .matcher(name)
        .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
  }

  static String decode(String name) {
    return ESCAPE
        .matcher(name)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(Character.toString(Integer.parseInt(found.group(1), 16))));
  }
}
