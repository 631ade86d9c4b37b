package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.node.integration.MessageInbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpsSwitchTest {
  @Test
  void createsTheCertificateOnceItsDirectoryIsUsable(@TempDir Path directory) throws IOException {
    Path obstacle = Files.createFile(directory.resolve("etc"));
    Path certificate = obstacle.resolve(HttpsSettings.CERTIFICATE);
    ConsoleSettings console = new ConsoleSettings(1, Map.of());
    Queue<Runnable> timers = new ArrayDeque<>();
    TaskTimer timer =
        (delayMs, task) -> {
          timers.add(task);
          return () -> {};
        };
    MemberAccess members = user -> (command, answer) -> {};

    try (HttpsSwitch https =
        new HttpsSwitch(
            new HttpsSettings(List.of("127.0.0.1:0"), certificate),
            () -> console,
            () -> List.of("localhost"),
            settings ->
                new HttpsService(
                    settings,
                    () -> console,
                    "n1",
                    members,
                    Analyzer.IN_PROCESS,
                    timer,
                    Set.of(),
                    List::of,
                    new MessageInbox(host -> List.of(), (integration, result) -> {}),
                    (line, member, caller, analyzer) -> fail("no command is sent")))) {
      https.reconcile();
      Files.delete(obstacle);
      Files.createDirectory(obstacle);
      timers.remove().run();

      assertTrue(Files.exists(certificate));
    }
  }
}
