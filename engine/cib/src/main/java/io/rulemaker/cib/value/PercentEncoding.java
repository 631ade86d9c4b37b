package io.rulemaker.cib.value;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Percent-encodes names, so that several of them can be stored in one attribute of the CIB. */
public final class PercentEncoding {
  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

  private PercentEncoding() {}

  /** Encodes percent signs, control characters, and the given ASCII separators. */
  public static String encode(String text, String separators) {
    StringBuilder encoded = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '%' || separators.indexOf(c) >= 0) {
        encoded.append("%%%02X".formatted((int) c));
      } else {
        encoded.append(c);
      }
    }
    return encoded.toString();
  }

  /** Reverses {@link #encode}. A percent sign without two hexadecimal digits is kept. */
  public static String decode(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(Character.toString(Integer.parseInt(found.group(1), 16))));
  }
}
