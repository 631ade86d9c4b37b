package io.rulemaker.node.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberOutput;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that scheduler inputs are saved as files that {@code simulate} can read. */
class InputSeriesTest {
  @TempDir Path directory;
  private int limit = -1;

  private void save(String series, int... epochs) {
    try (InputSeries inputSeries = new InputSeries(directory)) {
      for (int epoch : epochs) {
        inputSeries.save(input(series, epoch));
      }
    }
  }

  private MemberOutput.SaveInput input(String series, int epoch) {
    Element cib = new Element("cib").set("epoch", Integer.toString(epoch));
    return new MemberOutput.SaveInput(1, series, limit, cib);
  }

  private String epoch(String file) throws Exception {
    return CibReader.read(directory.resolve(file)).get("epoch");
  }

  @Test
  void numbersInputsSequentially() throws Exception {
    save("pe-input", 5, 6);
    assertEquals("5", epoch("pe-input-0.bz2"));
    assertEquals("6", epoch("pe-input-1.bz2"));
  }

  @Test
  void numbersEachSeriesIndependently() throws Exception {
    save("pe-input", 5);
    save("pe-error", 6);
    save("pe-warn", 7);
    assertEquals("6", epoch("pe-error-0.bz2"));
    assertEquals("7", epoch("pe-warn-0.bz2"));
  }

  @Test
  void continuesNumberingAfterRestart() throws Exception {
    save("pe-input", 5, 6);
    save("pe-input", 7);
    assertEquals("7", epoch("pe-input-2.bz2"));
    Files.delete(directory.resolve("pe-input.last")); // Simulate a power failure.
    save("pe-input", 8);
    assertEquals("8", epoch("pe-input-3.bz2"));
  }

  @Test
  void wrapsAroundWhenSeriesIsFull() throws Exception {
    limit = 2;
    save("pe-warn", 1, 2, 3);
    assertEquals("3", epoch("pe-warn-0.bz2"));
    assertEquals("2", epoch("pe-warn-1.bz2"));
    assertFalse(Files.exists(directory.resolve("pe-warn-2.bz2")));
  }

  @Test
  void savesNothingIfLimitIsZero() {
    limit = 0;
    save("pe-input", 1);
    assertFalse(Files.exists(directory.resolve("pe-input-0.bz2")));
  }

  @Test
  void toleratesUnwritableDirectory() throws Exception {
    Path file = Files.writeString(directory.resolve("occupied"), "");
    try (InputSeries inputSeries = new InputSeries(file)) {
      inputSeries.save(input("pe-input", 1));
    }
    assertTrue(Files.isRegularFile(file));
  }
}
