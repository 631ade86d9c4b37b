package io.rulemaker.controller.acl;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that XPath expressions that could block the leader are not evaluated. */
class AclDocumentTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/cib",
        "//node_state[@uname='n1']",
        "/cib/configuration/resources//nvpair[@name=\"target-role\" or @name='is-managed']",
        "//nvpair[../@id='x']",
        "//primitive[meta_attributes/nvpair/@value='a//b..[']",
        "//crm_config//nvpair[starts-with(@name, 'x')]"
      })
  void acceptsCommonExpressions(String path) {
    assertTrue(AclDocument.hasLinearCost(path));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "//*[//*[//*[//*]]]",
        "//*[count(//*) > 1]",
        "//*[/cib/status/*]",
        "//*[count(/cib/status/*) > 1]",
        "//*/../*/../*/../*",
        "//*[../*[../*]]",
        "//*[following::*[following::*]]",
        "//*//*//*//*//*//*"
      })
  void rejectsPotentiallySlowExpressions(String path) {
    assertFalse(AclDocument.hasLinearCost(path));
  }
}
