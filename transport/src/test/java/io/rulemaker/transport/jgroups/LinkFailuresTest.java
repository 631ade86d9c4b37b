package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the cause that is reported for a series of failed connection attempts. */
class LinkFailuresTest {
  private static final Exception REFUSED = new ConnectException("Connection refused");
  private static final Exception TIMED_OUT = new SocketTimeoutException("Connect timed out");

  private long nowNs;
  private final LinkFailures failures = new LinkFailures(() -> nowNs);

  private String causeAfter(int seconds, Exception thrown) {
    nowNs += TimeUnit.SECONDS.toNanos(seconds);
    failures.add("b", 0, thrown);
    return failures.text("b", 0, Optional.empty()).split(":", -1)[0];
  }

  @Test
  void keepsCauseWhileFirewallRejectsOnlySomeAttempts() {
    for (int round = 0; round < 10; round++) {
      assertEquals("connection refused", causeAfter(1, REFUSED));
      assertEquals("connection refused", causeAfter(2, TIMED_OUT));
    }
  }

  @Test
  void reportsHostThatLosesPowerAfterItsServiceHasStopped() {
    causeAfter(0, REFUSED);
    causeAfter(6, TIMED_OUT);

    assertEquals("no response", causeAfter(6, TIMED_OUT));
    assertEquals("connection refused", causeAfter(1, REFUSED));
  }
}
