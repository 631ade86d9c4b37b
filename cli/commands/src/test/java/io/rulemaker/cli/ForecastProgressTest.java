package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ForecastProgressTest {
  @Test
  void redrawsOneLineForEachPercentAndErasesItAtTheEnd() {
    StringWriter terminal = new StringWriter();
    Runnable done = new ForecastProgress(new PrintWriter(terminal)).counter(1000);
    for (int i = 0; i < 1000; i++) {
      done.run();
    }
    String text = terminal.toString();
    assertEquals(100, text.split("Analyzed").length - 1);
    assertTrue(text.endsWith("Analyzed 990 of 1000 failures\r\u001b[K"), text);
  }
}
