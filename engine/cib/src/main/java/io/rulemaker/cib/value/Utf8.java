package io.rulemaker.cib.value;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Decodes the text files that users write. XML has its own encodings, which its parser handles. */
@NullMarked
public final class Utf8 {
  private static final String PROBLEM =
      "not UTF-8 text; save it with the encoding UTF-8 instead of UTF-16, Windows-1252 or Latin-1";

  private Utf8() {}

  /** Reads a file as {@link #decode} does. */
  public static String read(Path file) throws IOException {
    return decode(Files.readAllBytes(file));
  }

  /**
   * Returns the text without a byte order mark.
   *
   * @throws IOException with a message for the user, if the bytes are not UTF-8 text
   */
  public static String decode(byte[] bytes) throws IOException {
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      // ASCII in UTF-16 is valid UTF-8, but no text contains NUL.
      if (text.indexOf('\0') >= 0) {
        throw new IOException("has NUL characters, so it is " + PROBLEM);
      }
      return text.startsWith("\uFEFF") ? text.substring(1) : text;
    } catch (CharacterCodingException e) {
      throw new IOException(PROBLEM, e);
    }
  }
}
