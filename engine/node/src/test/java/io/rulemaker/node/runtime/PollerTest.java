package io.rulemaker.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.controller.port.TaskTimer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class PollerTest {
  private final Queue<Runnable> due = new ArrayDeque<>();
  private final TaskTimer timers =
      (delayMs, task) -> {
        due.add(task);
        return () -> due.remove(task);
      };
  private int runs;

  @Test
  void repeatsWhileNeededAndThenSleepsUntilWoken() {
    Poller poller = new Poller(timers, 1_000, () -> runs++, () -> runs < 3);
    poller.wake();
    poller.wake();
    while (!due.isEmpty()) {
      due.remove().run();
    }
    assertEquals(3, runs);

    poller.wake();
    due.remove().run();

    assertEquals(4, runs);
    assertEquals(0, due.size());
  }

  @Test
  void repeatsATaskThatFailed() {
    Runnable failing =
        () -> {
          throw new IllegalStateException();
        };
    new Poller(timers, 1_000, failing, () -> false).wake();

    assertThrows(IllegalStateException.class, due.remove()::run);

    assertEquals(1, due.size());
  }
}
