package io.rulemaker.node;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.NodeIndexes;
import io.rulemaker.controller.TicketRecord;
import io.rulemaker.controller.UnconfirmedChange;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.scheduler.status.ConfigurationChanges;
import io.rulemaker.scheduler.status.RecordedEvent;
import org.junit.jupiter.api.Test;

/** Tests the state that Rulemaker adds to Pacemaker's CIB against a golden file. */
class CibExtensionsTest {
  @Test
  void readsAndWritesGoldenFile() throws Exception {
    GoldenFile golden = new GoldenFile("cib-extensions.xml");
    Element stored = CibReader.read(golden.path());
    Element cib = new Element("cib");
    Element configuration = cib.add(new Element("configuration"));
    Element events = RecordedEvent.sectionOf(cib.add(new Element("status")));

    Members members = Members.of(stored).orElseThrow();
    members.writeTo(cib);
    Voters.of(stored, members.names()).writeTo(cib);
    NodeIndexes.of(stored, members.names()).writeTo(cib);
    NodeRecords.of(stored).writeTo(cib);
    TicketRecord.of(stored).writeTo(cib);
    UnconfirmedChange.of(stored).orElseThrow().writeTo(cib);
    PolicyRecord.of(stored).writeTo(cib);
    ConfiguredPolicies.of(stored).forEach(it -> ConfiguredPolicies.put(configuration, it));
    Integration.of(stored).forEach(it -> it.putInto(configuration));
    ConsoleSettings.of(stored.child("configuration")).writeTo(configuration);
    RecordedEvent.in(stored).forEach(it -> events.add(it.toElement()));
    cib.child("status")
        .add("node_state", "1")
        .add("lrm", "1")
        .getOrCreateChild("lrm_resources")
        .add("lrm_resource", "web")
        .add("lrm_rsc_op", "web_last_0")
        .set(HistoryEntry.UNCONFIRMED, "true")
        .set(ConfigurationChanges.STARTED_WITH_OLD_DEFINITION, "true");

    golden.assertMatches(CibWriter.write(cib));
  }
}
