package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs {@code cluster invite} for one node in the background, on the loopback interface. */
public final class TestInvitation {
  private final StringWriter output = new StringWriter();
  private final CompletableFuture<Integer> exitCode;

  /** Invites a node, even if it has joined before, and waits until its code is printed. */
  public TestInvitation(Path config, String node) {
    String[] words = {
      "cluster", "invite", node, "--new-key", "--listen=127.0.0.1:0", "--config=" + config
    };
    Console console = new Console(new PrintWriter(output), new PrintWriter(output));
    exitCode =
        CompletableFuture.supplyAsync(
            () -> Main.run(words, console), task -> new Thread(task).start());
    while (!output.toString().contains("Waiting for the hosts to join")) {
      assertFalse(exitCode.isDone(), output::toString);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
  }

  /** Returns the arguments of {@code cluster join}: the address, the code and the options. */
  public String[] arguments(String... options) {
    String printed = output.toString().replaceFirst("(?s).* cluster join (\\S+ \\S+).*", "$1");
    List<String> words = new ArrayList<>(List.of(printed.split(" ")));
    words.addAll(List.of(options));
    return words.toArray(String[]::new);
  }

  /** Waits until the inviting command has succeeded. */
  public void awaitJoined() {
    assertEquals(ExitCodes.OK, exitCode.join(), output::toString);
  }
}
