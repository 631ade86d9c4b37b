package io.rulemaker.tools.ticket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.TicketRecord;
import io.rulemaker.membership.Command;
import io.rulemaker.tools.LiveCalls;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the calls of a ticket manager update the committed ticket state. */
class LiveTicketsTest {
  private final LiveCalls calls = new LiveCalls();
  private TicketRecord committed = TicketRecord.of(calls.cluster.cib);

  private void change(String line) {
    List<Command> commands = calls.commands(line);
    assertEquals(1, commands.size(), "the change is atomic");
    Event event = ((Command.SubmitEvent) commands.get(0)).event();
    committed.with((Event.TicketChanged) event, 1_000).writeTo(calls.cluster.cib);
    committed = TicketRecord.of(calls.cluster.cib);
    committed.applyTo(calls.cluster.cib.child("status"));
  }

  @Test
  void setsAndDeletesAttributesOfGrantedTicket() {
    change("crm_ticket -t T -g --force -S owner --attr-value=5 -S term -v3");
    assertEquals("5\n", calls.output("crm_ticket -t T -G owner --quiet"));

    change("crm_ticket -t T -D owner");
    assertEquals(
        """
        State XML:

        <ticket_state id="T" granted="true" last-granted="1000" term="3"/>
        """,
        calls.output("crm_ticket -t T -q"));

    change("crm_ticket -t T --cleanup --force");
    assertEquals(105, calls.run("crm_ticket -t T -q").code());
  }

  @Test
  void ticketGrantedThroughSetAttrExpiresOnClusterRestart() {
    change("crm_ticket -t T -S granted -v yes --force");

    assertEquals(
        "false", committed.expiredUnlessHeldBy(List.of()).tickets().get("T").get("granted"));
    assertThrows(
        Require.InvalidFieldException.class,
        () -> new Event.TicketChanged("T", null, null, Map.of("granted", "yes")));
  }

  @ParameterizedTest
  @CsvSource({"-g, 4", "-r, 4", "-S id -v other, 64", "-S a<b -v 1, 64", "-s -l, 64"})
  void rejectsInvalidRequestWithoutChangingTicket(String options, int code) {
    assertEquals(code, calls.run("crm_ticket -t T " + options).code());
    assertEquals(List.of(), calls.cluster.receivedCommands);
  }
}
