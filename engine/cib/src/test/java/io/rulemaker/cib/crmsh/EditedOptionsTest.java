package io.rulemaker.cib.crmsh;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationMerger;
import io.rulemaker.cib.edit.EditException;
import org.junit.jupiter.api.Test;

/** Tests editing a single option set or node and loading it back into the configuration. */
class EditedOptionsTest extends CrmshTest {
  @Test
  void editsOptionSetAsXmlWhenCrmshCannotExpressIt() throws EditException {
    update("rsc_defaults S: rule resource ocf::Dummy priority=1\nrsc_defaults T: priority=3");
    String printed = new CrmshPrinter(configuration).one("S");
    assertTrue(printed.startsWith("xml <meta_attributes id=\"S\""), printed);
    update(printed.replace("value=\"1\"", "value=\"2\""));
    String defaults = xml("rsc_defaults");
    assertTrue(defaults.contains("value=\"2\"") && defaults.contains("value=\"3\""), defaults);
    assertTrue(defaults.contains("<rsc_expression"), defaults);
    assertFalse(defaults.contains("value=\"1\""), defaults);
  }

  @Test
  void removesOptionDeletedFromEditedText() throws EditException {
    update("property cib-bootstrap-options: stonith-enabled=false no-quorum-policy=stop");
    Element printed = configuration.child("crm_config").children().get(0);
    Element cib = new Element("cib");
    cib.add(configuration.copy());
    ConfigurationEdit edit = new ConfigurationEdit(cib).property("symmetric-cluster", "true");
    edit.removePrintedOptions(printed);
    new CrmshLoader(edit.result(), true)
        .load("property cib-bootstrap-options: no-quorum-policy=stop");
    String all = new CrmshPrinter(edit.result()).all();
    assertFalse(all.contains("stonith-enabled"), all);
    assertTrue(all.contains("no-quorum-policy=stop"), all);
    assertTrue(all.contains("symmetric-cluster=true"), "a concurrent change must be kept: " + all);
  }

  @Test
  void matchesNodeByIdWhenNameIsMissing() throws EditException {
    update("node 1: n1\nnode 2: n2");
    ConfigurationMerger.into(
        configuration,
        read(
            "<configuration><nodes><node id='1' type='ping'/></nodes></configuration>",
            "configuration"));
    String nodes = xml("nodes");
    assertTrue(nodes.contains("id=\"1\" type=\"ping\" uname=\"n1\""), nodes);
  }
}
