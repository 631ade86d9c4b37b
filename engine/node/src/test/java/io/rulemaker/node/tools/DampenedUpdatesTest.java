package io.rulemaker.node.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.common.ToolException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Tests the forwarding of dampened updates, using a fake member whose replies the test controls.
 */
class DampenedUpdatesTest {
  private final List<Runnable> retries = new ArrayList<>();
  private final List<String> sent = new ArrayList<>();
  private final List<Consumer<Reply>> callbacks = new ArrayList<>();
  private final DampenedUpdates updates = new DampenedUpdates(retries::add);

  @Test
  void sendsEachUpdateImmediatelyButRetriesOnlyTheLatest() {
    submit("root", "pingd", "0");
    submit("root", "pingd", "100");
    assertEquals(List.of("0", "100"), sent);

    callbacks.forEach(each -> each.accept(new Reply.Refused(Reply.Kind.NO_LEADER, "no leader")));
    retries.forEach(Runnable::run);

    assertEquals(List.of("0", "100", "100"), sent);
  }

  @Test
  void limitsThePendingAttributesOfEachUser() {
    for (int i = 0; i < DampenedUpdates.MAX_PENDING; i++) {
      submit("ann", "a" + i, "1");
    }

    assertThrows(ToolException.class, () -> submit("ann", "other", "refused"));
    submit("ann", "a1", "replacement");
    submit("root", "other", "other user");
    callbacks.get(0).accept(new Reply.Done(""));
    submit("ann", "other", "released");

    assertEquals(
        List.of("replacement", "other user", "released"),
        sent.subList(DampenedUpdates.MAX_PENDING, sent.size()));
  }

  private void submit(String user, String name, String value) {
    updates.submit(
        user,
        (command, callback) -> {
          sent.add(((Command.Dampen) command).change().value());
          callbacks.add(callback);
        },
        new Command.Dampen(new Event.AttributeChanged("n1", name, value), 5_000));
  }
}
