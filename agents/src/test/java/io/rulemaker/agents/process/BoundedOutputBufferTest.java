package io.rulemaker.agents.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class BoundedOutputBufferTest {
  private static String collect(String output) throws IOException {
    BoundedOutputBuffer buffer = new BoundedOutputBuffer(16);
    buffer.readAvailable(new ByteArrayInputStream(output.getBytes(UTF_8)));
    return buffer.text();
  }

  @Test
  void keepsOutputWithinLimit() throws IOException {
    assertEquals("login\nwith s3cre", collect("login\nwith s3cre"));
  }

  @Test
  void dropsTruncatedLineBecauseItMayEndInPartOfSecret() throws IOException {
    assertEquals("login\n[output truncated after 16 bytes]", collect("login\nwith s3cret\n"));
    assertEquals("[output truncated after 16 bytes]", collect("login with s3cret\n"));
  }
}
