package io.rulemaker.cib.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import org.junit.jupiter.api.Test;

/** Tests reverting one change of a configuration. */
class ChangeReverterTest {
  private static final String BEFORE =
      "<resources><primitive id='a'/><primitive id='b' type='x'><op id='o' interval='1s'/>"
          + "</primitive><primitive id='c'/></resources>";

  private static Element read(String text) throws CibException {
    return CibReader.parse(
        "<configuration>" + text + "</configuration>", "the test", "configuration");
  }

  private static void assertRevertsTo(String expected, String after, String current)
      throws CibException {
    Element changed = read(current);
    ChangeReverter.apply(changed, read(BEFORE), read(after));
    assertEquals(CibWriter.write(read(expected)), CibWriter.write(changed));
  }

  @Test
  void restoresOriginalIfThereAreNoLaterChanges() throws CibException {
    for (String after :
        new String[] {
          BEFORE.replace("1s", "2s").replace(" type='x'", ""),
          BEFORE.replace("<primitive id='a'/>", ""),
          BEFORE.replace("<op id='o' interval='1s'/>", "<op id='p'/>"),
          "<resources><group id='g'><primitive id='a'/></group><primitive id='c'/></resources>",
          "<constraints><rsc_order id='new'/></constraints>" + BEFORE,
          "",
        }) {
      assertRevertsTo(BEFORE, after, after);
    }
  }

  @Test
  void keepsLaterChanges() throws CibException {
    String after = BEFORE.replace("1s", "2s").replace("<primitive id='a'/>", "");
    assertRevertsTo(
        BEFORE.replace("id='c'", "id='c' type='z'").replace("1s", "9s"),
        after,
        after.replace("id='c'", "id='c' type='z'").replace("2s", "9s"));
    assertRevertsTo(BEFORE, after, BEFORE); // Reverting an already reverted change has no effect.
  }
}
