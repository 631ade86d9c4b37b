package io.rulemaker.transport.identity;

import static com.google.common.primitives.Bytes.concat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Joins and splits the binary fields of authenticated messages. */
public final class Bytes {
  private Bytes() {}

  public static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Prefixes a field of less than 64 KiB with its length. */
  public static byte[] withLength(byte[] field) {
    return concat(ByteBuffer.allocate(Character.BYTES).putChar((char) field.length).array(), field);
  }

  /** Reads a field with a length prefix; throws {@link BufferUnderflowException} if truncated. */
  public static byte[] readWithLength(ByteBuffer in) {
    byte[] field = new byte[in.getChar()];
    in.get(field);
    return field;
  }

  /** Reads the remaining bytes. */
  public static byte[] rest(ByteBuffer in) {
    byte[] rest = new byte[in.remaining()];
    in.get(rest);
    return rest;
  }
}
