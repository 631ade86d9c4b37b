package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.Adoption;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Voting;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that adoption ends maintenance mode only if no resource has moved. */
class AdoptionTest extends LiveConnectionTest {
  private final StringWriter output = new StringWriter();
  private Element former;
  private MutatingSession session;

  @BeforeEach
  void handOver() throws CommandFailure {
    cluster.carriesOut = true;
    ok("resource", "stop", "db"); // Stop the failed db so that all other resources start.
    cluster.carriesOut = false;
    former = cluster.cib.copy();
    Element held = Adoption.frozen(cluster.cib);
    cluster.cib.child("configuration").detach();
    cluster.cib.insert(0, held.copy());
    session =
        new MutatingSession(
            new Console(new PrintWriter(output), new PrintWriter(output)), w -> cluster);
  }

  private String options() {
    return CibWriter.write(cluster.cib.child("configuration").child("crm_config"));
  }

  @Test
  void keepsClusterInMaintenanceModeDuringHandover() throws CommandFailure {
    assertTrue(options().contains("name=\"maintenance-mode\" value=\"true\""), options());
    assertTrue(options().contains("name=\"stonith-enabled\" value=\"false\""), options());
    assertEquals(List.of(), Adoption.actions(cluster.cib));
  }

  @Test
  void endsMaintenanceModeWhenNoResourceHasMoved() throws CommandFailure {
    session.apply(Adoption.finish(former, false, 0));
    assertFalse(options().contains("maintenance-mode"), options());
    assertFalse(options().contains("before-adoption"), options());
  }

  @Test
  void staysInMaintenanceModeWhenResourceIsMissing() {
    cluster.cib.walk(
        element ->
            element.removeChildren(child -> "vip".equals(child.id()) && child.is("lrm_resource")));
    Change finish = Adoption.finish(former, false, 0);
    String error = assertThrows(AdminException.class, () -> session.apply(finish)).getMessage();
    assertTrue(error.contains("vip was {n1=STARTED} and is now {}"), error);
    assertTrue(options().contains("name=\"maintenance-mode\" value=\"true\""), options());
  }

  @Test
  void staysInMaintenanceModeUntilTheTicketOfAnActiveResourceIsGranted() throws CommandFailure {
    Element constraints = cluster.cib.child("configuration").getOrCreateChild("constraints");
    constraints.add("rsc_ticket", "site").set("rsc", "vip").set("ticket", "sales");
    Change finish = Adoption.finish(former, false, 0);
    String error = assertThrows(AdminException.class, () -> session.apply(finish)).getMessage();
    assertTrue(error.contains("would take actions") && error.contains("vip"), error);

    Element tickets = cluster.cib.child("status").getOrCreateChild("tickets");
    tickets.add("ticket_state", "sales").set("granted", "true");
    session.apply(finish);
    assertFalse(options().contains("maintenance-mode"), options());
  }

  @Test
  void waitsForProbesBeforeCheckingWhetherResourcesMoved() throws CommandFailure {
    Element blind = cluster.cib.copy();
    blind.child("status").removeChildren(child -> true);
    Iterator<Element> known = List.of(blind, cluster.cib).iterator();
    assertEquals(List.of(), Adoption.moved(former, known::next, 60));
  }

  private static Element ticket(Element cib) {
    return cib.child("status")
        .getOrCreateChild("tickets")
        .getOrCreateChild("ticket_state", "sales");
  }

  private List<Event> ticketChangesOfFinish() {
    cluster.receivedCommands.clear();
    session.apply(Adoption.finish(former, false, 0));
    return cluster.receivedCommands.stream()
        .flatMap(
            each -> Stream.ofNullable(each instanceof Command.SubmitEvent it ? it.event() : null))
        .filter(Event.TicketChanged.class::isInstance)
        .toList();
  }

  @Test
  void keepsGrantedTicketWithItsAttributes() {
    ticket(former).set("granted", "true").set("standby", "true").set("site", "a");

    assertEquals(
        List.of(new Event.TicketChanged("sales", true, true, Map.of("site", "a"))),
        ticketChangesOfFinish());
  }

  @Test
  void doesNotGrantTicketThatWasRevokedDuringHandover() {
    ticket(former).set("granted", "true");
    ticket(cluster.cib).set("granted", "false");

    assertEquals(List.of(), ticketChangesOfFinish());
  }

  @Test
  void leavesTicketOfBoothToBooth() {
    ticket(former).set("granted", "true").set("expires", "4000000000");

    assertEquals(List.of(), ticketChangesOfFinish());
  }

  @Test
  void staysInMaintenanceModeUntilTheWitnessHasAVote() {
    cluster.cib.descendants("cluster_property_set").get(0).addPair("w", "witness", "w:7820");
    cluster.voting = new Voting(List.of(), Voting.WitnessVerdict.NOT_A_VOTER);
    Change finish = Adoption.finish(former, false, 0);
    String error = assertThrows(AdminException.class, () -> session.apply(finish)).getMessage();
    assertTrue(error.contains("The witness has no vote"), error);

    cluster.voting = new Voting(List.of(), Voting.WitnessVerdict.WOULD_GRANT);
    session.apply(finish);
    assertFalse(options().contains("maintenance-mode"), options());
  }
}
