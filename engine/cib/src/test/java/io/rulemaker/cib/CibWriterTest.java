package io.rulemaker.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the XML text of elements. */
class CibWriterTest {
  @Test
  void escapesMarkupAndReplacesInvalidCharacters() {
    Element element = new Element("a").set("b", "<\"&'>\t\r\n\0\uFFFE\uFFFF\uFFFD é");
    assertEquals(
        "<a b=\"&lt;&quot;&amp;'&gt;&#9;&#13;&#10;???\uFFFD é\"/>\n", CibWriter.write(element));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2_000, 4_001})
  void partsEqualTextOfWholeElement(int count) {
    Element whole = new Element("list");
    IntStream.range(0, count).forEach(index -> whole.add(item(index)));
    String joined =
        CibWriter.parts(new Element("list"), count, CibWriterTest::item)
            .collect(Collectors.joining());
    assertEquals(CibWriter.write(whole), joined);
  }

  private static Element item(int index) {
    return new Element("item").set("id", Integer.toString(index));
  }
}
