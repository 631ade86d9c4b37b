package io.rulemaker.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TimeLimitedLookupTest {
  @Test
  void blockedKeyHoldsOneThreadAndDelaysNoOtherKey() throws IOException {
    Semaphore mount = new Semaphore(0);
    AtomicInteger blocked = new AtomicInteger();
    TimeLimitedLookup<String, Integer> lookup =
        new TimeLimitedLookup<>(
            Duration.ofSeconds(2),
            key -> {
              if (key.equals("hung")) {
                blocked.incrementAndGet();
                mount.acquireUninterruptibly();
              }
              return key.length();
            });

    for (int i = 0; i < 100; i++) {
      assertThrows(TimeLimitedLookup.BlockedException.class, () -> lookup.find("hung"));
    }

    assertEquals(1, blocked.get());
    assertEquals(5, lookup.find("other"));
    mount.release();
  }

  @Test
  void reportsAFailureAndDoesNotRememberIt() throws IOException {
    AtomicInteger calls = new AtomicInteger();
    TimeLimitedLookup<String, String> lookup =
        new TimeLimitedLookup<>(
            Duration.ofSeconds(30),
            key -> {
              if (calls.incrementAndGet() == 1) {
                throw new IOException("it is missing");
              }
              return key;
            });

    assertEquals(
        "it is missing", assertThrows(IOException.class, () -> lookup.find("a")).getMessage());
    assertEquals("a", lookup.find("a"));
  }
}
