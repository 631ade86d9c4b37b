package io.rulemaker.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.controller.status.NodeState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the options that the tools of Pacemaker 3 have added, which work on every host. */
class Pacemaker3OptionsTest {
  private final LiveCalls calls = new LiveCalls();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crm_attribute --list-options=cluster | <parameter name="loss-detection" advanced="0" generated="0">
          crm_attribute -L cluster | <parameter name="fencing-reaction" advanced="1" generated="0">
          crm_resource --list-options=primitive | <content type="port" default="3121"/>
          crm_resource --list-options fencing --all | <option value="static-list"/>
          crm_node --list | <node id="3" name="n3" state="lost"/>
          crm_node --partition | <node id="2" name="n2" state="member"/>
          crm_node --quorum | <cluster-info quorum="true"/>
          crm_node -N 2 | <node-info nodeid="0" uname="n2"/>
          crm_ticket --info | <ticket id="T" status="granted" standby="false" granted="true"/>
          crm_ticket --query-xml | <ticket id="T" granted="true"/>
          crm_ticket -t T -G granted | <attribute name="granted" value="true"/>
          iso8601 -p 2020-01-01T00:00:00Z/P1D | <end>2020-01-02 00:00:00Z</end>
          pacemakerd --features | <feature>systemd</feature>
          """)
  void printsXmlResult(String line, String expected) {
    calls.cluster.members = calls.cluster.members.subList(0, 2);
    calls
        .cluster
        .cib
        .child("status")
        .getOrCreateChild("tickets")
        .add("ticket_state", "T")
        .set("granted", "true");
    String output = calls.output(line + " --output-as=xml");
    assertTrue(output.startsWith("<pacemaker-result") && output.contains(expected), output);
  }

  @Test
  void listsAdvancedOptionsAsTextOnlyOnRequest() {
    assertFalse(calls.output("crm_attribute -L cluster").contains("startup-fencing"));
    assertTrue(calls.output("crm_attribute -L cluster --all").contains("startup-fencing"));
  }

  @Test
  void daemonMetadataHasOnlyTypesAndValuesOfPacemaker2() {
    String metadata = calls.output("pacemaker-schedulerd metadata");
    assertTrue(metadata.contains("<content type=\"time\" default=\"60s\"/>"), metadata);
    assertTrue(metadata.contains("poweroff"), metadata);
    assertFalse(metadata.contains("type=\"score\""), metadata);
    assertFalse(calls.output("crm_attribute -L cluster").contains("poweroff"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"crm_attribute --list-options=node", "crm_resource --list-options=clone"})
  void rejectsUnknownOptionList(String line) {
    assertEquals(64, calls.run(line).code());
  }

  @Test
  void showsDescriptionsOnRequest() {
    calls.output("crm_resource -r vip --element -p description -v public");
    assertFalse(calls.output("crm_mon -1r").contains("public"));
    assertTrue(calls.output("crm_mon -1r --show-description").contains(" (public)"));
    assertTrue(
        calls
            .output("crm_mon --output-as=xml --show-description")
            .contains("description=\"public\""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"attrd_updater -n a -U 1", "crm_attribute -N n1 -l reboot -n a -v 1"})
  void acceptsWaitForAttributeChange(String line) {
    assertEquals(1, calls.commands(line + " --wait=cluster").size());
    assertEquals(64, calls.run(line + " --wait=forever").code());
  }

  @Test
  void changesTransientAttributesByPattern() {
    List.of("link1", "link2", "site")
        .forEach(name -> NodeState.of(calls.cluster.cib, "n1").setAttribute(name, "1"));
    assertEquals(2, calls.commands("attrd_updater --pattern ^link --update 0").size());
    assertEquals(64, calls.run("attrd_updater --pattern ^link --query").code());
    assertEquals(64, calls.run("attrd_updater --pattern ^link --name site --update 0").code());
  }

  @Test
  void changesXmlAttributeOfResource() {
    calls.output("crm_resource -r vip --element -p description -v public");
    assertEquals("public\n", calls.output("crm_resource -r vip --element -g description"));
    assertEquals(
        1, calls.cluster.cib.findAll(each -> "public".equals(each.get("description"))).size());
    calls.output("crm_resource -r vip --element -d description");
    assertFalse(CibWriter.write(calls.cluster.cib).contains("public"));
  }
}
