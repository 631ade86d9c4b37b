package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage.ForwardRequest;
import io.rulemaker.membership.Reply;
import io.rulemaker.transport.MemberChannel.Arrival;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the quota of executors with a simulated clock. */
class ExecutorThrottleTest {
  private static final Message COMMAND =
      new ForwardRequest(1, new Command.SubmitEvent(new Event.AttributeChanged("x", "rack", "5")));

  private final Deque<Arrival.Bytes> released = new ArrayDeque<>();
  private final Map<Long, Runnable> timers = new HashMap<>();
  private long nowMs;
  private final ExecutorThrottle throttle =
      new ExecutorThrottle(
          () -> nowMs,
          (delayMs, task) -> {
            timers.put(nowMs + delayMs, task);
            return () -> {};
          },
          released::add);

  @Test
  void releasesBurstAndThenFiftyCommandsPerSecondInOrder() {
    List<Arrival.Bytes> sent = offer(200, 1);

    assertEquals(sent.subList(0, 101), run(1, COMMAND, 100));
    assertEquals(sent.subList(101, 151), run(1_000, COMMAND, 100));
    assertEquals(0, throttle.meter.statistics().dropped());
  }

  @Test
  void chargesForDecompressedSize() {
    offer(100, 1);

    assertEquals(12, run(10_000, COMMAND, ExecutorThrottle.MAX_BYTES).size());
  }

  @Test
  void chargesQueryForSizeOfReply() {
    Reply state = new Reply.State("a", "a", 1, true, List.of(), true, null, List.of(), List.of());
    throttle.recordSent(state, 2 << 20);
    offer(100, 1);

    assertEquals(12, run(10_000, new ForwardRequest(2, new Command.Query()), 100).size());
  }

  @Test
  void queryWaitsForReplyToPreviousOne() {
    Message query = new ForwardRequest(2, new Command.Query());
    throttle.recordDecoded(offer(2, 1).get(0), query);
    assertEquals(1, run(2_000, query, 100).size());

    throttle.recordResponse("x", 1);
    throttle.recordResponse("y", 2);
    assertEquals(0, run(1_000, query, 100).size());

    throttle.recordResponse("x", 2);
    assertEquals(1, run(50, query, 100).size());
  }

  @Test
  void queriesDoNotDelayOtherMessages() {
    Message query = new ForwardRequest(2, new Command.Query());
    byte[] body = new BusCodec("x", (message, bytes) -> {}).prepare(query).bytes();
    IntStream.range(0, 60).forEach(i -> throttle.offer(new Arrival.Bytes("x", body)));
    assertTrue(run(1, query, 100).size() < 60);

    assertEquals(offer(1, 1), run(1, COMMAND, 100));
  }

  @Test
  void limitsQueuedBytes() {
    offer(20, 1 << 20);

    assertEquals(8, throttle.meter.statistics().depth());
    assertEquals(11, throttle.meter.statistics().dropped());
  }

  @Test
  void reconnectingDiscardsQueueButNotDebt() {
    offer(200, 1);
    run(1, COMMAND, 100);
    throttle.retain(Set.of());
    List<Arrival.Bytes> sent = offer(200, 1);

    assertEquals(sent.subList(0, 50), run(1_000, COMMAND, 100));
  }

  private List<Arrival.Bytes> offer(int count, int bytes) {
    List<Arrival.Bytes> messages =
        Stream.generate(() -> new Arrival.Bytes("x", new byte[bytes])).limit(count).toList();
    messages.forEach(throttle::offer);
    return messages;
  }

  /** Advances the clock, and returns the released messages, each of which decodes as specified. */
  private List<Arrival.Bytes> run(long ms, Message decoded, int bytes) {
    List<Arrival.Bytes> all = new ArrayList<>();
    for (long endMs = nowMs + ms; nowMs < endMs; nowMs++) {
      Optional.ofNullable(timers.remove(nowMs)).ifPresent(Runnable::run);
      while (!released.isEmpty()) {
        all.add(released.element());
        throttle.charge(released.remove(), decoded, bytes);
      }
    }
    return all;
  }
}
