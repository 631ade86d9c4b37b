package io.rulemaker.scheduler.order;

import static io.rulemaker.scheduler.order.Decided.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the orderings implied by resource structure (OG-11 to OG-15). */
class ImplicitOrderingsTest {
  private static String group(String meta, String... members) {
    StringBuilder xml = new StringBuilder("<group id='g'>" + meta);
    for (String member : members) {
      xml.append(primitive(member));
    }
    return xml.append("</group>").toString();
  }

  private static String meta(String name, String value) {
    return "<meta_attributes id='m'><nvpair id='m1' name='%s' value='%s'/></meta_attributes>"
        .formatted(name, value);
  }

  private static final String BAN_TEMPLATE =
      "<rsc_location id='l' rsc='%s' node='node1' score='-INFINITY'/>";

  @Test
  void startsGroupMembersInOrderAndStopsThemInReverse() {
    String ban = BAN_TEMPLATE.formatted("g");
    Decided ordered = Decided.of(group("", "A", "B"), ban, "A", "B");
    assertEquals(List.of("B_stop_0", "g_stop_0"), ordered.inputs("A_stop_0"));
    assertTrue(ordered.inputs("B_start_0").contains("A_start_0"));
    Decided unordered = Decided.of(group(meta("ordered", "false"), "A", "B"), ban, "A", "B");
    assertEquals(List.of("g_stop_0"), unordered.inputs("A_stop_0"));
    assertFalse(unordered.inputs("B_start_0").contains("A_start_0"));
  }

  @Test
  void stopsLaterGroupMemberBeforeStartingInactiveEarlierMember() {
    Decided decided = Decided.of(group("", "A", "B", "C"), "", "A", "-B", "C");
    assertTrue(decided.inputs("B_start_0").contains("C_stop_0"));
    assertTrue(decided.inputs("C_start_0").contains("B_start_0"));
  }

  @Test
  void startsInstancesSequentiallyOnlyInOrderedClone() {
    String clone = "<clone id='c'>%s" + primitive("A") + "</clone>";
    Decided ordered = Decided.of(clone.formatted(meta("ordered", "true")), "", "-A");
    assertEquals(List.of("A:0_start_0", "c_start_0"), ordered.inputs("A:1_start_0"));
    Decided other = Decided.of(clone.formatted(""), "", "-A");
    assertEquals(List.of("c_start_0"), other.inputs("A:1_start_0"));
    assertEquals(List.of("A:0_start_0", "A:1_start_0", "c_start_0"), other.inputs("c_running_0"));
  }

  @Test
  void migrationWaitsForSamePredecessorsAsStart() {
    String resources = primitive("A") + primitive("B", "allow-migrate", "true");
    String constraints =
        "<rsc_order id='o' first='A' then='B' kind='Optional'/>" + BAN_TEMPLATE.formatted("B");
    Decided decided = Decided.of(resources, constraints, "-A", "B");
    assertTrue(decided.inputs("B_migrate_to_0").contains("A_start_0"));
  }

  @Test
  void startWaitsForAntiColocatedStopOnlyIfColocationIsMandatory() {
    String apart = "<rsc_colocation id='c' rsc='B' with-rsc='A' score='%s'/>";
    String places =
        BAN_TEMPLATE.formatted("A")
            + "<rsc_location id='m' rsc='B' node='node1' score='INFINITY'/>";
    String both = primitive("A") + primitive("B");
    Decided never = Decided.of(both, apart.formatted("-INFINITY") + places, "A", "-B");
    assertEquals(List.of("A_stop_0"), never.inputs("B_start_0"));
    Decided rather = Decided.of(both, apart.formatted("-5") + places, "A", "-B");
    assertEquals(List.of(), rather.inputs("B_start_0"));
  }
}
