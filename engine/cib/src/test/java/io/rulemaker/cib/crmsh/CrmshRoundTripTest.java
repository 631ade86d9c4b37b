package io.rulemaker.cib.crmsh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.edit.EditException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Verifies that parsing a printed configuration yields the same configuration. */
class CrmshRoundTripTest extends CrmshTest {
  private static final String TEXT =
      """
      node 1: n1 \\
      \tattributes rack="b 2" \\
      \tutilization cpu=4
      node n2
      rsc_template t ocf:pacemaker:Dummy \\
      \top monitor interval=5s
      primitive www ocf:heartbeat:apache \\
      \tparams @vip:server_ip
      primitive a ocf:heartbeat:IPaddr2 description="an \\"address\\"" \\
      \tparams ip=10.0.0.1 \\
      \tparams 2: rule #uname eq n1 ip=10.0.0.2 \\
      \tmeta priority=5 \\
      \top monitor interval=10s timeout=20s OCF_CHECK_LEVEL=10 op_meta x=y
      primitive b @t \\
      \tparams $vip:ip=192.0.2.1
      group g a b \\
      \tmeta target-role=Stopped
      primitive c lsb:c
      clone C c \\
      \tmeta interleave=true
      location l1 g 100: n1
      location l2 /web.*/ -inf: n1
      location l3 g \\
      \trule $role=Promoted pingd: defined pingd and date spec hours=9-17 \\
      \trule inf: #uname string:ne n1 or date in start=2026-01-01 months=2
      colocation c1 inf: g:Started C
      colocation c2 100: a ( b C )
      colocation c3 100: a b ( C g sequential=true ) [ c a sequential=true ]
      location l4 { a b } 5: n1
      location l5 { a ( b c ) } resource-discovery=never 5: n1
      order o1 Optional: g C:start symmetrical=false
      order o2 a [ b C ]
      rsc_ticket rt T: g loss-policy=fence
      tag web: a C
      fencing_topology \\
      \tn1: s1,s2 s3 \\
      \tattr:rack=b s1
      alert al /usr/bin/notify \\
      \tattributes x=1 \\
      \tselect nodes fencing attributes { ping load } \\
      \tto { root meta timeout=5s }
      role r \\
      \twrite xpath://nodes \\
      \tdeny tag:nvpair attribute:value
      acl_target joe \\
      \tr
      property cib-bootstrap-options: stonith-enabled=false
      property SAPHanaSR:
      rsc_defaults rsc-options: resource-stickiness=1
      rsc_defaults night: 3: rule date spec hours=0-5 resource-stickiness=INFINITY
      op_defaults op-options: timeout=60s
      """;

  @Test
  void printsSameTextAsWasLoaded() throws EditException {
    load(TEXT);
    assertEquals(TEXT, printed());
  }

  @Test
  void printsSingleElementWithItsMembers() throws EditException {
    load(TEXT);
    String group = new CrmshPrinter(configuration).one("g");
    assertTrue(group.startsWith("primitive a ") && group.contains("\ngroup g a b"), group);
    assertEquals("location l1 g 100: n1\n", new CrmshPrinter(configuration).one("l1"));
    assertEquals(null, new CrmshPrinter(configuration).one("zz"));
  }

  @Test
  void preservesReferencedIds() throws EditException {
    String text =
        """
        primitive a lsb:a \\
        \tmeta $id=common priority=1
        primitive b lsb:b \\
        \tmeta $id-ref=common
        """;
    load(text);
    assertEquals(text, printed());
  }

  @Test
  void printsOrderingWithExplicitlySequentialSetAsXml() throws EditException {
    load("order o Mandatory: a b ( c d )");
    configuration.descendants("resource_set").get(0).set("sequential", "true");

    assertTrue(printed().startsWith("xml <rsc_order"), printed());
  }

  @Test
  void fallsBackToXmlForElementsThatCrmshCannotExpress() throws EditException {
    configuration.add(
        read(
            """
        <constraints><rsc_location id="l" rsc="a"><rule id="r" score="1"><rule id="r2"><expression id="e" attribute="x" operation="defined"/></rule></rule></rsc_location></constraints>
        """,
            "constraints"));
    configuration.add(
        read("<acls><acl_role id=\"r9\"><acl_permission id=\"p\"/></acl_role></acls>", "acls"));
    String printed = printed();
    assertTrue(printed.startsWith("xml <rsc_location id=\"l\" rsc=\"a\">"), printed);
    Element again = new Element("configuration");
    new CrmshLoader(again, false).load(printed);
    assertTrue(
        SemanticComparison.same(again.child("constraints"), configuration.child("constraints")));
    assertTrue(SemanticComparison.same(again.child("acls"), configuration.child("acls")));
  }

  /**
   * Every configuration in the conformance corpus must be unchanged after it is printed and parsed
   * again.
   */
  @Test
  void roundTripsConfigurationsOfConformanceCorpus()
      throws IOException, CibException, EditException {
    String directory = System.getProperty("rulemaker.cts");
    Assumptions.assumeTrue(
        directory != null, "no conformance corpus; set -Drulemaker.cts=DIR (see CONTRIBUTING.md)");
    Path corpus = Path.of(directory, "xml");
    List<Path> files;
    try (Stream<Path> all = Files.list(corpus)) {
      files = all.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
    }
    int statements = 0;
    int inXml = 0;
    for (Path file : files) {
      Element cib = CibReader.read(file);
      SchemaUpgrade.upgrade(cib, notice -> {});
      String printed = new CrmshPrinter(cib.child("configuration")).all();
      Element again = new Element("configuration");
      new CrmshLoader(again, false).load(printed);
      assertSame(file, cib.child("configuration"), again);
      statements += (int) printed.lines().filter(line -> line.matches("[a-z_]+ .*")).count();
      inXml += (int) printed.lines().filter(line -> line.startsWith("xml ")).count();
    }
    assertTrue(inXml < statements / 20, inXml + " of " + statements + " statements are XML");
  }

  private static void assertSame(Path file, Element one, Element other) {
    for (String section : List.of("resources", "constraints", "tags", "nodes", "acls")) {
      List<Element> before = children(one, section);
      List<Element> after = children(other, section);
      assertEquals(before.size(), after.size(), file + " " + section);
      for (Element element : before) {
        Element read =
            after.stream()
                .filter(e -> e.is(element.name()) && element.id().equals(e.id()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(file + ": " + element + " is lost"));
        assertTrue(SemanticComparison.same(element, read), file + ": " + element);
      }
    }
  }

  private static List<Element> children(Element configuration, String section) {
    Element found = configuration.child(section);
    return found == null ? List.of() : found.children();
  }

  @Test
  void keepsOrderOfConstraintsThatArePrintedAsXml() throws EditException {
    Element configuration = new Element("configuration");
    new CrmshLoader(configuration, false)
        .load(
            """
            order earlier Mandatory: a b
            xml <rsc_order id="later" first="a" then="b" kind="Optional"/>
            """);
    assertEquals(
        List.of("earlier", "later"),
        configuration.childrenOf("constraints").stream().map(Element::id).toList());
  }
}
