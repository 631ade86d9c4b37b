package io.rulemaker.scheduler.place;

import static io.rulemaker.scheduler.place.PlacementRun.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.scheduler.model.Colocation;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the colocation lists (PL-27 to PL-29). */
class ColocationListsTest {
  private static String ids(List<Colocation> colocations) {
    return colocations.stream().map(Colocation::id).collect(Collectors.joining(" "));
  }

  private static String dependentColocations(PlacementRun run, String id) {
    return ids(ColocationLists.dependentColocations(run.cluster.resource(id)));
  }

  private static String primaryColocations(PlacementRun run, String id) {
    return ids(ColocationLists.primaryColocations(run.cluster.resource(id)));
  }

  private static String group(String... members) {
    StringBuilder xml = new StringBuilder("<group id='g'>");
    for (String member : members) {
      xml.append(primitive(member));
    }
    return xml.append("</group>").toString();
  }

  @Test
  void sortsPrimariesByPriorityThenTypeThenId() {
    PlacementRun run =
        new PlacementRun(1)
            .resources(
                primitive("A"),
                primitive("z"),
                primitive("low", "priority", "-1"),
                primitive("y"),
                primitive("high", "priority", "5"),
                "<clone id='c'>" + primitive("cp") + "</clone>",
                "<clone id='p'><meta_attributes id='pm'><nvpair id='pmp' name='promotable'"
                    + " value='true'/></meta_attributes>"
                    + primitive("pp")
                    + "</clone>",
                group("m1"))
            .colocation("A", "z", 1)
            .colocation("A", "low", 1)
            .colocation("A", "y", 1)
            .colocation("A", "g", 1)
            .colocation("A", "c", 1)
            .colocation("A", "p", 1)
            .colocation("A", "high", 1)
            .run();
    assertEquals("A-high A-p A-c A-g A-y A-z A-low", dependentColocations(run, "A"));
  }

  @Test
  void sortsNewestOfEqualColocationsFirst() {
    PlacementRun run =
        new PlacementRun(1)
            .resources(primitive("A"), primitive("B"))
            .constraints(
                "<rsc_colocation id='old' rsc='A' with-rsc='B' score='1'/>",
                "<rsc_colocation id='new' rsc='A' with-rsc='B' score='2'/>")
            .run();
    assertEquals("new old", dependentColocations(run, "A"));
    assertEquals("new old", primaryColocations(run, "B"));
  }

  @Test
  void usesFirstGroupMemberAsDependentAndLastMemberAsPrimary() {
    PlacementRun run =
        new PlacementRun(1)
            .resources(group("m1", "m2", "m3"), primitive("X"), primitive("Y"))
            .colocation("g", "X", 1)
            .colocation("Y", "g", 1)
            .run();
    assertEquals("g-X", dependentColocations(run, "m1"));
    assertEquals("#group-members", dependentColocations(run, "m2"));
    assertEquals("#group-members", dependentColocations(run, "m3"));
    assertEquals("Y-g", primaryColocations(run, "m3"));
    assertEquals("#group-members", primaryColocations(run, "m1"));
  }

  @Test
  void firstAndLastGroupMembersInheritColocationsOfOtherMembers() {
    PlacementRun run =
        new PlacementRun(1)
            .resources(group("m1", "m2"), primitive("X"), primitive("Y"))
            .colocation("m2", "X", 1)
            .colocation("Y", "m1", 1)
            .run();
    assertEquals("m2-X", dependentColocations(run, "m1"));
    assertEquals("Y-m1", primaryColocations(run, "m2"));
    assertEquals("m2-X", dependentColocations(run, "g"));
    assertEquals("Y-m1", primaryColocations(run, "g"));
  }

  @Test
  void memberListedAfterUnmanagedMemberInheritsMandatoryGroupColocations() {
    PlacementRun run =
        new PlacementRun(1)
            .resources(
                "<group id='g'>"
                    + primitive("m1", "is-managed", "false")
                    + primitive("m2")
                    + "</group>",
                primitive("X"),
                primitive("Y"))
            .colocation("g", "X", "INFINITY")
            .colocation("g", "Y", 5)
            .run();
    assertEquals("g-X #group-members", dependentColocations(run, "m2"));
  }

  /** {@code crm_simulate} 2.1.5 computes the same score. */
  @Test
  void countsEachDependentOfGroupAndOfLastMemberOnce() {
    PlacementRun run =
        new PlacementRun(2)
            .resources(group("m1", "m2"), primitive("X"), primitive("Y"), primitive("Z"))
            .colocation("Z", "m2", "INFINITY")
            .colocation("X", "g", "INFINITY")
            .colocation("Y", "g", "INFINITY")
            .location("Z", 1, 1)
            .location("X", 1, 10)
            .location("Y", 1, 100)
            .run();
    assertEquals("111 0", run.scores("m1"));
    assertEquals("X-g Y-g Z-m2", primaryColocations(run, "m2"));
  }

  /** {@code crm_simulate} 2.1.5 does not start the group either. */
  @Test
  void enforcesAllGroupColocationsWhenFirstMemberHasItsOwn() {
    PlacementRun run =
        new PlacementRun(1)
            .resources(group("m1", "m2"), primitive("X"), primitive("Y"), primitive("Z"))
            .colocation("m1", "Z", "INFINITY")
            .colocation("g", "X", "INFINITY")
            .colocation("g", "Y", "INFINITY")
            .location("Y", 1, "-INFINITY")
            .run();
    assertEquals("node1", run.place("X"));
    assertEquals("", run.place("m1"));
  }
}
