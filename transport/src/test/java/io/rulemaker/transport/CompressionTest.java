package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.GoldenFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** Tests the format and the size limits of compressed messages. */
class CompressionTest {
  @Test
  void compressesOnlyLargeMessages() throws IOException {
    byte[] small = new byte[Compression.MIN_BYTES - 1];
    assertSame(small, Compression.decompress(Compression.compress(small), Compression.MAX_BYTES));

    byte[] large = new byte[Compression.MIN_BYTES];
    byte[] compressed = Compression.compress(large);
    assertTrue(compressed.length < large.length / 10);
    assertArrayEquals(large, Compression.decompress(compressed, Compression.MAX_BYTES));
  }

  @Test
  void readsGoldenMessage() throws IOException {
    byte[] json =
        Compression.decompress(
            new GoldenFile("compressed-message.hex").bytes(), Compression.MAX_BYTES);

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
    assertThrows(IOException.class, () -> Compression.decompress(truncated, Compression.MAX_BYTES));
  }

  @Test
  void rejectsDecompressionBomb() throws IOException {
    ByteArrayOutputStream bomb = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bomb)) {
      out.write(new byte[Compression.MAX_BYTES + 1]);
    }
    IOException e =
        assertThrows(
            IOException.class,
            () -> Compression.decompress(bomb.toByteArray(), Compression.MAX_BYTES));
    assertEquals("it exceeds 128 MiB when decompressed", e.getMessage());
  }
}
