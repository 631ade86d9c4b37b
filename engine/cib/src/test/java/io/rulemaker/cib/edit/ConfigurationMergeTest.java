package io.rulemaker.cib.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which concurrent changes are independent. */
class ConfigurationMergeTest {
  private static final String BASE =
      """
      <configuration>
        <resources>
          <primitive id='a' type='A'>
            <meta_attributes id='a-meta'><nvpair id='n' name='n' value='1'/></meta_attributes>
          </primitive>
          <primitive id='b' type='B'></primitive>
          <group id='g'><primitive id='g1'/><primitive id='g2'/></group>
          <clone id='c'><meta_attributes id='c-meta'><nvpair id='p' name='promotable' value='true'/></meta_attributes></clone>
          <primitive id='f1' class='stonith'/><primitive id='f2' class='stonith'/>
        </resources>
        <crm_config><cluster_property_set id='options'></cluster_property_set></crm_config>
        <fencing-topology></fencing-topology>
        <constraints></constraints>
      </configuration>
      """;

  /** Parses the base with replacements, each written as OLD=>NEW. NEW may contain $0 for OLD. */
  private static Element edited(String... edits) throws CibException {
    String text = BASE;
    for (String edit : edits) {
      String[] parts = edit.split("=>", -1);
      assertTrue(text.contains(parts[0]), edit);
      text = text.replaceFirst(Pattern.quote(parts[0]), parts[1]);
    }
    return CibReader.parse(text, "test", "configuration");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          </constraints>=><rsc_location id='x' rsc='a'/>$0 | </constraints>=><rsc_location id='y' rsc='a'/>$0
          </constraints>=><rsc_order id='x' first='a' then='b'/>$0 | </constraints>=><rsc_order id='y' first='b' then='g'/>$0
          value='1'=>value='2' | </meta_attributes>=><nvpair id='m' name='m'/>$0
          <primitive id='b' type='B'></primitive>=> | value='1'=>value='2'
          </group>=><primitive id='g3'/>$0 | <primitive id='g2'/>=><primitive id='new'/>$0
          </fencing-topology>=><fencing-level id='x' index='1' target='n1'/>$0 | </fencing-topology>=><fencing-level id='y' index='1' target='n2'/>$0
          <primitive id='f1' class='stonith'/>=> | <primitive id='b' type='B'></primitive>=>
          """)
  void appliesAnIndependentEditAfterTheOther(String theirs, String mine) throws Exception {
    assertEquals(
        CibWriter.write(edited(theirs, mine)),
        CibWriter.write(ConfigurationMerge.apply(edited(), edited(mine), edited(theirs))));
  }

  @Test
  void mergesASetThatBothChangesCreate() throws Exception {
    String set = "type='B'>=>$0<meta_attributes id='b-meta'>%s</meta_attributes>";
    String x = "<nvpair id='x' name='x'/>";
    String y = "<nvpair id='y' name='y'/>";
    Element merged =
        ConfigurationMerge.apply(edited(), edited(set.formatted(y)), edited(set.formatted(x)));
    assertEquals(CibWriter.write(edited(set.formatted(x + y))), CibWriter.write(merged));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          value='1'=>value='2' | value='1'=>value='2'
          value='1'=>value='2' | type='A'=>type='C'
          value='1'=>value='2' | <nvpair id='n' name='n' value='1'/>=>
          </meta_attributes>=><nvpair id='x' name='m'/>$0 | </meta_attributes>=><nvpair id='y' name='m'/>$0
          </constraints>=><rsc_location id='x'/>$0 | </constraints>=><rsc_location id='x'/>$0
          </constraints>=><rsc_location id='x'/>$0 | </resources>=><primitive id='x'/>$0
          </constraints>=><rsc_location id='x' rsc='b'/>$0 | <primitive id='b' type='B'></primitive>=>
          </constraints>=><rsc_order id='x'><resource_set id='s'><resource_ref id='b'/></resource_set></rsc_order>$0 | <primitive id='b' type='B'></primitive>=>
          </constraints>=><rsc_order id='x' first='a' then='g1'/>$0 | </constraints>=><rsc_order id='y' first='g2' then='a'/>$0
          </fencing-topology>=><fencing-level id='x' index='1' target='n1'/>$0 | </fencing-topology>=><fencing-level id='y' index='1' target='n1'/>$0
          <primitive id='f1' class='stonith'/>=> | <primitive id='f2' class='stonith'/>=>
          value='true'=>value='false' | </constraints>=><rsc_order id='x' first='c' first-action='promote' then='a'/>$0
          </cluster_property_set>=><nvpair id='x' name='stonith-action' value='off'/>$0 | </cluster_property_set>=><nvpair id='y' name='fencing-action' value='reboot'/>$0
          """)
  void refusesDependentEditsInEitherOrder(String one, String other) throws CibException {
    Element first = edited(one);
    Element second = edited(other);
    Class<ConfigurationMerge.ConflictException> conflict =
        ConfigurationMerge.ConflictException.class;
    assertThrows(conflict, () -> ConfigurationMerge.apply(edited(), first, second));
    assertThrows(conflict, () -> ConfigurationMerge.apply(edited(), second, first));
  }
}
