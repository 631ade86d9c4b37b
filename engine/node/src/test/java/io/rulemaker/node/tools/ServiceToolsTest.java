package io.rulemaker.node.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.common.LocalProcess;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests an agent's calls inside the node service, where n1 has the transient value pingd=100. */
class ServiceToolsTest {
  private final FakeCluster cluster = new FakeCluster();
  private final Queue<Reply> refusals = new ArrayDeque<>();
  private final ServiceTools tools = new ServiceTools("n1", user -> this::ask, null, null);

  private void ask(Command command, Consumer<Reply> callback) {
    if (!refusals.isEmpty()) {
      callback.accept(refusals.remove());
    } else if (!(command instanceof Command.Dampen)) { // Its reply follows the delay.
      callback.accept(cluster.ask(command));
    }
  }

  @Test
  void queryWaitsForLeaderOnExecutor() {
    refusals.add(new Reply.Refused(Reply.Kind.NO_LEADER, "no leader"));

    assertEquals(0, run("attrd_updater -n pingd -Q"));
  }

  @Test
  void sendsUnchangedValueThatReplacesDelayedUpdate() {
    run("attrd_updater -n pingd -U 0 -d 5s");
    run("attrd_updater -n pingd -U 100");
    run("attrd_updater -n pingd -U 100");

    assertEquals(
        List.of(new Command.SubmitEvent(new Event.AttributeChanged("n1", "pingd", "100"))),
        cluster.receivedCommands);
  }

  private int run(String line) {
    PrintStream discarded = new PrintStream(OutputStream.nullOutputStream());
    Map<String, String> environment = Map.of("OCF_RESOURCE_INSTANCE", "reach");
    return tools.run(
        "root",
        List.of(line.split(" ")),
        new LocalProcess(
            Path.of("."), environment, InputStream.nullInputStream(), discarded, discarded));
  }
}
