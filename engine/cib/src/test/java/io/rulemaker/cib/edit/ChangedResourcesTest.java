package io.rulemaker.cib.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangedResourcesTest {
  private static final String CIB =
      """
      <cib><configuration><resources>
        <primitive id="web" class="ocf" type="apache">
          <instance_attributes id="w"><nvpair id="w1" name="port" value="WEB"/></instance_attributes>
          <meta_attributes id="m"><nvpair id="m1" name="priority" value="META"/></meta_attributes>
        </primitive>
        <primitive id="power" class="stonith" type="fence_ipmilan">
          <instance_attributes id="p"><nvpair id="p1" name="ip" value="DEVICE"/></instance_attributes>
        </primitive>
        <group id="g"><primitive id="db" class="ocf" type="pgsql">
          <instance_attributes id="d"><nvpair id="d1" name="port" value="DB"/></instance_attributes>
        </primitive></group>
      </resources><constraints><rsc_location id="l" score="SCORE"/></constraints></configuration></cib>
      """;

  private static ChangedResources change(String cib, String text, String replacement)
      throws CibException {
    return ChangedResources.of(
        CibReader.parse(cib, "before").child("configuration"),
        CibReader.parse(cib.replace(text, replacement), "after").child("configuration"));
  }

  @ParameterizedTest
  @CsvSource({"WEB,true", "DB,true", "META,false", "DEVICE,false", "SCORE,false", "apache,false"})
  void recognizesAChangeOfOrdinaryParameters(String text, boolean expected) throws CibException {
    assertEquals(expected, change(CIB, text, "other").onlyParametersDiffer());
  }

  @Test
  void omitsTheUnchangedResources() throws CibException {
    assertEquals(
        List.of("db"), change(CIB, "DB", "other").primitives().stream().map(Element::id).toList());
  }

  @ParameterizedTest
  @CsvSource({"<meta_attributes id-ref='w'/>", "<expression id='e' value-source='param'/>"})
  void omitsNothingIfAParameterCanBeUsedElsewhere(String use) throws CibException {
    ChangedResources changed =
        change(CIB.replace("<constraints>", "<constraints>" + use), "WEB", "1");

    assertEquals(
        List.of(false, 3), List.of(changed.onlyParametersDiffer(), changed.primitives().size()));
  }
}
