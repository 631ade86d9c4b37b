package io.rulemaker.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.ChangeListener;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sends a signal to a process that is between the two steps of a change. */
@Tag("system")
@Timeout(120)
class InterruptedChangeTest {
  @Test
  void processFinishesRestartBeforeItExits() throws IOException {
    List<String> command =
        ChildJvm.command("-cp", ChildJvm.testClassPath(), Restarter.class.getName());
    Process process = new ProcessBuilder(command).start();
    try (BufferedReader output = process.inputReader(UTF_8);
        BufferedReader errors = process.errorReader(UTF_8)) {
      assertEquals("stopped", output.readLine());
      process.toHandle().destroy();
      assertEquals(
          "listener: Interrupted: finishing the operation before exiting.", errors.readLine());
      process.getOutputStream().close();

      assertEquals("started", output.readLine());
      assertEquals(143, process.onExit().join().exitValue());
    } finally {
      process.destroyForcibly();
    }
  }

  /** Restarts a resource, and pauses after the stop until its standard input is closed. */
  static final class Restarter implements LiveConnection {
    private final FakeCluster cluster = new FakeCluster();

    public static void main(String[] args) {
      Restarter restarter = new Restarter();
      restarter.cluster.carriesOut = true;
      new Admin(restarter, Caller.local())
          .apply(
              ResourceChanges.restart("web", null),
              ChangeOptions.DEFAULT,
              ChangeListener.warnings(warning -> System.err.println("listener: " + warning)));
    }

    @Override
    public Reply ask(Command command) {
      Reply reply = cluster.ask(command);
      if (command instanceof Command.ChangeConfiguration) {
        boolean stopped = CibWriter.write(cluster.cib.child("configuration")).contains("Stopped");
        System.out.println(stopped ? "stopped" : "started");
        try {
          System.in.readAllBytes();
        } catch (IOException e) {
          throw new IllegalStateException(e);
        }
      }
      return reply;
    }
  }
}
