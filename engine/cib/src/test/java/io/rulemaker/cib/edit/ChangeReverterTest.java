package io.rulemaker.cib.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource({
    "<tags>%s</tags>, <tag id='%s'/>",
    "<rsc_defaults><meta_attributes id='m'>%s</meta_attributes></rsc_defaults>, <nvpair id='%s'/>",
    "<clone id='k'><group id='g'>%s</group></clone>, <primitive id='%s'/>"
  })
  void keepsParentCreatedByRevertedChangeIfChildWasAddedLater(String container, String entry)
      throws CibException {
    String first = entry.formatted("first");
    String later = entry.formatted("later");
    assertRevertsTo(
        BEFORE + container.formatted(later),
        BEFORE + container.formatted(first),
        BEFORE + container.formatted(first + later));
  }

  @Test
  void restoresChildrenOfDeletedParentThatWasRecreated() throws CibException {
    String later = "<primitive id='later'/></resources>";
    assertRevertsTo(BEFORE.replace("</resources>", later), "", "<resources>" + later);
  }

  @Test
  void restoresOrderOfGroupMembers() throws CibException {
    String group = "<group id='g'><primitive id='%s'/><primitive id='%s'/>%s</group>";
    String later = "<primitive id='later'/>";
    Element current = read(group.formatted("b", "a", later));
    ChangeReverter.apply(
        current, read(group.formatted("a", "b", "")), read(group.formatted("b", "a", "")));
    assertEquals(CibWriter.write(read(group.formatted("a", "b", later))), CibWriter.write(current));
  }
}
