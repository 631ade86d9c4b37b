package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Limit;
import io.rulemaker.fixtures.GoldenFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the format and the size limits of compressed messages. */
class CompressionTest {
  @Test
  void compressesOnlyLargeMessages() throws IOException {
    byte[] small = new byte[Compression.MIN_BYTES - 1];
    assertSame(small, Compression.decompress(Compression.compress(small), Limit.MESSAGE));

    byte[] large = new byte[Compression.MIN_BYTES];
    byte[] compressed = Compression.compress(large);
    assertTrue(compressed.length < large.length / 10);
    assertArrayEquals(large, Compression.decompress(compressed, Limit.MESSAGE));
  }

  @Test
  void readsGoldenMessage() throws IOException {
    byte[] json =
        Compression.decompress(new GoldenFile("compressed-message.hex").bytes(), Limit.MESSAGE);

    String expected =
        """
        {"schema":1,"sender":"web2","number":9,"body":{"is":"MembershipChanged","leader":"web2",\
        "joined":["web3"],"lost":["web1"],"left":[],"quorate":true,"histories":[]}}""";
    assertEquals(expected, new String(json, StandardCharsets.UTF_8));
  }

  @Test
  void rejectsTruncatedMessage() {
    byte[] compressed = Compression.compress(new byte[Compression.MIN_BYTES]);
    byte[] truncated = Arrays.copyOf(compressed, compressed.length / 2);
    assertThrows(IOException.class, () -> Compression.decompress(truncated, Limit.MESSAGE));
  }

  private static byte[] gzipped(int bytes) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(new byte[bytes]);
    }
    return compressed.toByteArray();
  }

  @Tag("system")
  @ParameterizedTest
  @EnumSource(names = {"MESSAGE", "EXECUTOR_MESSAGE"})
  @Timeout(60)
  void decompressesUpToTheLimit(Limit limit) throws IOException {
    assertEquals(limit.max(), Compression.decompress(gzipped(limit.max()), limit).length);
    byte[] bomb = gzipped(limit.max() + 1);
    IOException e = assertThrows(IOException.class, () -> Compression.decompress(bomb, limit));
    assertEquals(limit.refusal(), e.getMessage());
  }
}
