package io.rulemaker.cib.value;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;

/**
 * Builds the text whose MD5 hash is recorded as the digest of an operation's parameters (AC-26).
 * Other programs compute the same digest, so the text must match byte for byte.
 */
public final class DigestText {
  private DigestText() {}

  /** Returns the digest of the parameters in hexadecimal. */
  public static String digest(SortedMap<String, String> parameters) {
    return md5(element(parameters));
  }

  /** Returns the MD5 hash of a text in hexadecimal. */
  public static String md5(String text) {
    try {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("MD5 is not available in this Java runtime", e);
    }
  }

  /** Returns the text to hash: a space, the XML element with sorted attributes, and a newline. */
  public static String element(SortedMap<String, String> parameters) {
    StringBuilder text = new StringBuilder(" <parameters");
    for (Map.Entry<String, String> parameter : parameters.entrySet()) {
      text.append(' ').append(parameter.getKey()).append("=\"");
      escape(parameter.getValue(), text);
      text.append('"');
    }
    return text.append("/>\n").toString();
  }

  private static void escape(String value, StringBuilder into) {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '&' -> into.append("&amp;");
        case '<' -> into.append("&lt;");
        case '>' -> into.append("&gt;");
        case '"' -> into.append("&quot;");
        case '\n' -> into.append("&#10;");
        case '\t' -> into.append("&#9;");
        case '\r' -> into.append("&#13;");
        default -> into.append(c);
      }
    }
  }
}
