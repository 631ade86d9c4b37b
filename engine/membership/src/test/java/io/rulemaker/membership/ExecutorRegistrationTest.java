package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Tests how often an executor asks a leader that has not responded yet. */
class ExecutorRegistrationTest {
  private static final long NEXT_TERM = LoneExecutor.TERM + 1;

  private final LoneExecutor x = new LoneExecutor("stop");

  private long requests() {
    return x.sent.stream()
        .filter(sent -> sent instanceof MemberMessage.RegisterExecutor r && r.term() == NEXT_TERM)
        .count();
  }

  @Test
  void answersBacklogOfHeartbeatsWithOneRequest() {
    for (int i = 0; i < 10; i++) {
      x.receiveHeartbeat(NEXT_TERM);
    }
    assertEquals(1, requests());
  }

  @Test
  void repeatsRequestAfterHalfALease() {
    x.receiveHeartbeat(NEXT_TERM);
    x.advance(500);
    x.receiveHeartbeat(NEXT_TERM);
    assertEquals(2, requests());
  }

  @Test
  void repeatsRequestAfterViewChange() {
    x.receiveHeartbeat(NEXT_TERM);
    x.acceptLeader(NEXT_TERM);
    assertEquals(2, requests());
  }
}
