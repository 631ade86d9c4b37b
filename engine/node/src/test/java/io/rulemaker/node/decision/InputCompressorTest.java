package io.rulemaker.node.decision;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputCompressorTest {
  private final InputCompressor compressor = new InputCompressor();
  private final Random random = new Random(1);
  private final Element cib = new Element("cib");
  private final Element resources = cib.getOrCreateChild("resources");

  private void grow(int count) {
    for (int i = 0; i < count; i++) {
      resources
          .insert(random.nextInt(resources.children().size() + 1), new Element("primitive"))
          .set("id", "r" + random.nextInt())
          .addPair("p", "é€", "<" + random.nextInt());
    }
  }

  @Test
  void eachFileIsOneCompleteStream() throws IOException {
    grow(600);
    for (int round = 0; round < 30; round++) {
      List<Element> all = resources.children();
      // The long value fills several blocks, with the runs that bzip2 enlarges.
      String value = round == 9 ? "aaaabbbb".repeat(20_000) : "" + round;
      all.get(random.nextInt(all.size())).set("changed", value);
      all.get(random.nextInt(all.size())).detach();
      grow(random.nextInt(3));
      cib.set("epoch", "" + round);

      var file = new ByteArrayInputStream(compressor.compress(cib));

      try (InputStream in = new BZip2CompressorInputStream(file, false)) {
        assertEquals(CibWriter.write(cib), new String(in.readAllBytes(), UTF_8), "round " + round);
      }
    }
  }

  @Test
  @Tag("system")
  void bzip2ReadsAFileWithReusedBlocks(@TempDir Path directory) throws Exception {
    grow(2_000);
    Files.write(directory.resolve("first.bz2"), compressor.compress(cib));
    grow(1);
    Path file = Files.write(directory.resolve("second.bz2"), compressor.compress(cib));

    Process bzip2 = new ProcessBuilder("bzip2", "-dc", file.toString()).start();

    assertEquals(CibWriter.write(cib), new String(bzip2.getInputStream().readAllBytes(), UTF_8));
    assertEquals(0, bzip2.waitFor());
  }
}
