package io.rulemaker.tools.attribute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.LiveCalls;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the attribute tools on a running cluster, where n1 has the transient value pingd=100. */
class LiveAttributesTest {
  private final LiveCalls calls = new LiveCalls();

  private static List<Command> change(String name, String value, boolean isPrivate) {
    return List.of(
        new Command.SubmitEvent(new Event.AttributeChanged("n1", name, value, isPrivate)));
  }

  @ParameterizedTest
  @CsvSource({
    "crm_master -l reboot -v 10, master-st, 10",
    "crm_attribute --promotion -v 10, master-st, 10",
    "crm_attribute -p -v10, master-st, 10",
    "crm_attribute -l reboot --name=master-st --update 10 -N n1, master-st, 10",
    "crm_attribute -l reboot -n pingd -D, pingd,",
    "crm_attribute -l reboot -P ^ping -v 1, pingd, 1",
    "crm_standby -l reboot -v on, standby, on",
    "attrd_updater -n pingd -U value++, pingd, value++",
    "attrd_updater -n pingd -U value+=INFINITY, pingd, value+=INFINITY",
    "attrd_updater -N N1 -n pingd -U 7, pingd, 7",
    "attrd_updater -n pingd -p -U 7, pingd, 7"
  })
  void changesTransientAttribute(String line, String name, String value) {
    assertEquals(change(name, value, false), calls.commands(line));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "attrd_updater -n pingd -U 100",
        "attrd_updater -n other -D",
        "attrd_updater -n pingd --update-delay --delay 0",
        "crm_attribute -N n2 -n rack -v b"
      })
  void skipsUpdateThatChangesNothing(String line) {
    assertEquals(List.of(), calls.commands(line));
  }

  @Test
  void attributeStaysPrivateOnceCreated() {
    assertEquals(change("lsn", "7", true), calls.commands("attrd_updater -p -n lsn -U 7"));
    Element state = calls.cluster.cib.child("status").child("node_state");
    new NodeState(state).setAttribute("lsn", "7", true, null);

    assertEquals(
        "name=\"lsn\" host=\"n1\" value=\"7\"\n", calls.output("attrd_updater -QA -n lsn"));
    assertEquals(change("lsn", "8", true), calls.commands("attrd_updater -n lsn -U 8"));
    assertEquals(change("lsn", null, true), calls.commands("attrd_updater -n lsn -D"));
  }

  @Test
  void storesUtilizationInTheSetThatTheSchedulerReads() {
    Event change = new Event.AttributeChanged("n2", "cpu", "8", false, "utilization-n2");
    assertEquals(
        List.of(new Command.SubmitEvent(change)),
        calls.commands("attrd_updater --utilization -N n2 -n cpu -U 8"));
  }

  @Test
  void retriesWhileThereIsNoLeader() {
    calls.cluster.refusals.add(new Reply.Refused(Reply.Kind.NO_LEADER, "no leader"));

    assertEquals(2, calls.commands("attrd_updater -n pingd -U 1").size());
  }

  @Test
  void sendsDampenedUpdateEvenIfTheValueIsUnchanged() {
    calls.output("attrd_updater -n pingd -B 100 -d 2");

    assertEquals(
        List.of(new Command.Dampen(new Event.AttributeChanged("n1", "pingd", "100"), 2000)),
        calls.cluster.receivedCommands);
  }

  @Test
  void reportsRefusedDampenedUpdateOutsideTheService() {
    calls.cluster.refusals.add(new Reply.Refused(Reply.Kind.DENIED, "denied"));

    assertNotEquals(0, calls.run("attrd_updater -n pingd -U 0 -d 2s").code());
  }

  @ParameterizedTest
  @CsvSource({
    "crm_master -v 7, nodes-1-master-st",
    "crm_standby -N n2 -v on, nodes-2-standby",
    "crm_attribute -z -n cpu -v 8, nodes-1-utilization-cpu",
    "crm_attribute -t crm_config -s repl -n source -v n1, repl-source"
  })
  void storesPermanentValueInConfiguration(String line, String id) {
    calls.output(line);

    Element pair =
        calls.cluster.cib.child("configuration").findAll(each -> id.equals(each.id())).get(0);
    assertTrue(line.endsWith(" " + pair.get("value")), pair.toString());
  }

  @Test
  void queryPrintsAttributeValue() {
    assertEquals("100\n", calls.output("crm_attribute -l reboot -n pingd -Gq"));
    assertEquals(
        "name=\"pingd\" host=\"n2\" value=\"\"\n", calls.output("attrd_updater -n pingd -N n2"));
    assertEquals(78, calls.run("attrd_updater -Q -n nothing").code());
  }

  @Test
  void clearsFailCounts() {
    assertEquals(
        List.of(new Command.SubmitEvent(new Event.HistoryCleared("db", "n2", true))),
        calls.commands("crm_failcount -D -r db -N n2"));
    assertEquals(
        List.of(new Command.SubmitEvent(new Event.HistoryCleared("db", "n2", true, "start_0"))),
        calls.commands("crm_failcount -D -r db -N n2 -n start"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"attrd_updater -n a -U 2 -s x", "crm_attribute -l reboot -n a -v 2 -s x"})
  void setOptionSelectsAttributeSet(String line) {
    assertEquals(
        List.of(new Command.SubmitEvent(new Event.AttributeChanged("n1", "a", "2", false, "x"))),
        calls.commands(line));
  }

  @ParameterizedTest
  @CsvSource({
    "crm_attribute -l rebot -n rack -v 2, 76",
    "crm_attribute -z -l reboot -n cpu -v 2, 3",
    "crm_attribute -t tickets -n a -v 2, 3",
    "crm_attribute -n a/b -v 2, 78",
    "crm_attribute -n a -i vip -v 2, 78",
    "attrd_updater -n a -U value++ -d 5, 3",
    "attrd_updater -n a -U 1 -d 48h, 64",
    "attrd_updater -n a -Y -d 5, 3"
  })
  void rejectsInvalidRequestWithoutChangingAttributes(String line, int code) {
    assertEquals(code, calls.run(line).code());
    assertEquals(List.of(), calls.cluster.receivedCommands);
  }
}
