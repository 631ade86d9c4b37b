package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.WatchdogPromise;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.NodeRecord.State;
import io.rulemaker.membership.store.DocumentFile;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.scheduler.model.Holder;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeRecordsTest {
  private static final WatchdogPromise PROMISE = new WatchdogPromise(5_000, 7_000);
  private static final NodeRecord UP = NodeRecord.NONE.joined("first").withWatchdog(PROMISE);

  @Test
  void readsWhatItWrites() {
    String odd = "a, b/%41";
    Holder left = new Holder(odd, Holder.Contact.LEFT, odd, true);
    var records =
        new NodeRecords(
            Map.of(
                "a",
                UP,
                "b",
                UP.fencedByDevice(),
                "c",
                NodeRecord.NONE,
                odd,
                UP.joined(odd).left(Set.of(left))));
    Element cib = new Element("cib");

    records.writeTo(cib);

    assertEquals(records, NodeRecords.of(cib));
  }

  @Test
  void convertsTheAttributesOfTheFirstRelease() {
    Element cib =
        new Element("cib")
            .set("nodes-up", "a")
            .set("nodes-stopped", "b d")
            .set("committed-holders", "c/left/db/promoted c/left/ip/started d/admitted/vm/started")
            .set("watchdog-promises", "a=5000/7000 e=5000/7000");

    NodeRecords.of(cib).writeTo(cib);

    assertEquals(1, cib.attributeCount());
    assertEquals(
        "a,MAY_RUN,,,5000/7000 b,DOWN,,, c,LEFT_RUNNING,,,,c/left/db/promoted,c/left/ip/started d,MAY_RUN,,, e,UNKNOWN,,,5000/7000",
        cib.get(NodeRecords.ATTRIBUTE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      node-records      | a
      node-records      | a,UP,,,
      node-records      | a,DOWN,,fenced,
      node-records      | a,MAY_RUN,i,,5s
      node-records      | a,LEFT_RUNNING,i,,
      node-records      | a,LEFT_RUNNING,i,,,b/left/db/started
      node-records      | a,DOWN,i,,,a/left/db/started
      node-records      | a,MAY_RUN,i,, a,DOWN,i,,
      committed-holders | a/left/db
      watchdog-promises | 5000/7000
      """)
  void rejectsMalformedEntryInFileAndMessage(String attribute, String value) {
    Element cib = Member.emptyCib().set(attribute, value);
    byte[] file = DocumentFile.write(new MemberDocument(1, 1, cib));

    String problem =
        assertThrows(DocumentFile.CorruptFileException.class, () -> DocumentFile.read(file))
            .getMessage();

    assertTrue(problem.contains("in '" + attribute + "'"), problem);
    assertThrows(
        Require.InvalidFieldException.class, () -> new MemberMessage.Replicate(1, 1, 1, cib));
  }

  @Test
  void fencedIncarnationCannotJoin() {
    NodeRecord fenced = UP.fencedByDevice().forgotten().lost().confirmedDown();

    assertThrows(Invariant.ViolationException.class, () -> fenced.joined("first~second"));
    assertEquals(State.MAY_RUN, fenced.joined("second").state());
  }

  @Test
  void resourcesThatWereLeftRunningCannotBeForgotten() {
    NodeRecord left = UP.left(Set.of(new Holder("a", Holder.Contact.LEFT, "db", false)));

    assertThrows(Invariant.ViolationException.class, left::forgotten);
    assertNull(left.withWatchdog(PROMISE).watchdog());
  }
}
