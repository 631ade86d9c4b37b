package io.rulemaker.cib.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PercentEncodingTest {
  @Test
  void encodesOnlySeparatorsPercentSignsAndControlCharacters() {
    String name = "a/b c%2F\n$é";
    assertEquals("a%2Fb c%252F%0A$é", PercentEncoding.encode(name, "/"));
    assertEquals(name, PercentEncoding.decode(PercentEncoding.encode(name, "/ $")));
  }

  @Test
  void keepsIncompleteEscapes() {
    assertEquals("100% %2", PercentEncoding.decode("100% %2"));
  }
}
