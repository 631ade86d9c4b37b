package io.rulemaker.tools.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.tools.LiveCalls;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the membership reports of n1 while n3 is disconnected. */
class MembershipToolsTest {
  private final LiveCalls calls = new LiveCalls();

  @BeforeEach
  void loseNode() {
    calls.cluster.members = List.of("n1", "n2");
  }

  @ParameterizedTest
  @CsvSource({
    "crm_node -n, n1",
    "crm_node -i, 1",
    "crm_node -q, 1",
    "crm_node -N 2, n2",
    "crm_node -p, 'n1 n2 '",
    "crm_node -l, 1 n1 member|2 n2 member|3 n3 lost",
    "crmadmin -D, Designated Controller is: n1",
    "crmadmin -S n1 -t 5, Controller on n1 in state S_IDLE: ok",
    "crmadmin -q -S n2, S_NOT_DC",
    "crmadmin -Pq, running",
    "corosync-cfgtool -sb, 'Local node ID 1, transport tcp|LINK ID 0 tcp|\taddr\t= n1|\tstatus\t= n31'",
    "corosync-cmapctl -g runtime.members.3.status, runtime.members.3.status (str) = left",
    "corosync-cmapctl -q nodelist.node.1.n totem.cluster, n2|2|demo"
  })
  void printsMembershipInExpectedFormat(String line, String expected) {
    assertEquals(expected.replace('|', '\n') + "\n", calls.output(line));
  }

  @ParameterizedTest
  @CsvSource({
    "crm_node -N 9, 68",
    "crm_node -R n3, 64",
    "crmadmin -S n3, 102",
    "corosync-cfgtool -R, 1",
    "corosync-cmapctl -g totem.max_messages, 1",
    "corosync-quorumtool -e 1, 1"
  })
  void rejectsInvalidRequestWithExpectedExitCode(String line, int code) {
    assertEquals(code, calls.run(line).code());
    assertEquals(List.of(), calls.cluster.receivedCommands);
  }

  @Test
  void nodeListKeepsRecordedIndexesAndClusterName() {
    calls.cluster.cib.set("node-indexes", "cluster=first next=6 n1#5 n2#0 n3#2");

    assertEquals(
        "n2\nn3\nn1\n5\nfirst\n",
        calls.output(
            "corosync-cmapctl -q nodelist.node.0.name nodelist.node.2.name nodelist.node.5.name"
                + " nodelist.local_node_pos totem.cluster_name"));
  }

  @Test
  void nodeListIncludesMemberWithoutNodeEntry() {
    calls.cluster.cib.set("members", "next=4 n1#0= n2#1= n3#2= n0#3=");

    assertEquals("n0\n4\nn0\n", calls.output("corosync-cmapctl -q nodelist.node.3"));
  }

  @Test
  void removesFormerMember() {
    calls.output("crm_node --force --remove 3");

    assertEquals(List.of("n1", "n2"), Cibs.nodeNames(calls.cluster.cib));
  }

  @Test
  void removalKeepsConstraintsForReplacement() {
    Element configuration = calls.cluster.cib.child("configuration");
    configuration
        .getOrCreateChild("constraints")
        .add(
            new Element("rsc_location")
                .set("id", "ban")
                .set("rsc-pattern", ".*")
                .set("node", "n3")
                .set("score", "-INFINITY"));

    calls.output("crm_node --force --remove n3");

    assertEquals(1, calls.cluster.cib.findAll(each -> "ban".equals(each.id())).size());
  }

  @Test
  void printsQuorumStatusInMachineReadableFormat() {
    String report = calls.output("corosync-quorumtool -p");

    assertEquals(
        """
        Nodes:            2
        Node ID:          1
        Ring ID:          1.41
        Quorate:          Yes

        Votequorum information
        ----------------------
        Expected votes:   3
        Highest expected: 3
        Total votes:      2
        Quorum:           2 \s
        Flags:            Quorate\s

        Membership information
        ----------------------
            Nodeid      Votes    Qdevice Name
                 1          1         NR n1 (local)
                 2          1         NR n2
        """,
        report.substring(report.indexOf("Nodes:")));
    calls.cluster.quorate = false;
    assertEquals(2, calls.run("corosync-quorumtool").code());
  }

  @ParameterizedTest
  @CsvSource({"67s, 30000, 36000", "7600ms, 3000, 3600", "12s, 5000, 6000"})
  void reportsLossDetectionAsTokenAndConsensus(String lossDetection, int token, int consensus) {
    calls.output("crm_attribute --name loss-detection --update " + lossDetection);
    assertEquals(
        "runtime.config.totem.token (u32) = %s\nruntime.config.totem.consensus (u32) = %s\n"
            .formatted(token, consensus),
        calls.output(
            "corosync-cmapctl -g runtime.config.totem.token runtime.config.totem.consensus"));
  }

  @Test
  void presentsNumericIdWithoutStoringIt() {
    calls.cluster.cib.set("members", "next=3 n1#0= n2#1= n3#2=");
    Element nodes = calls.cluster.cib.child("configuration").child("nodes");
    nodes.child("node", "uname", "n2").set("id", "n2");
    nodes.child("node", "uname", "n3").set("id", "2");

    assertEquals("1 n1 member\n3 n2 member\n2 n3 lost\n", calls.output("crm_node -l"));
    assertTrue(calls.output("cibadmin -Q -o nodes").contains("id=\"3\" uname=\"n2\""));

    calls.output("cibadmin --modify -o nodes -X <node\tid='3'\tdescription='edited'/>");
    Element stored = Cibs.nodes(calls.cluster.cib).get(1);
    assertEquals(List.of("n2", "edited"), List.of(stored.id(), stored.get("description")));
  }
}
