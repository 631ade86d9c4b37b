package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.transport.MemberChannel.Arrival;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

class MessagePartsTest {
  private static final int MAX_BYTES = 100_000;

  private final MessageParts topic = new MessageParts(new RepeatedWarnings(NOPLogger.NOP_LOGGER));
  private final Random random = new Random(1);

  private byte[] message(int length) {
    byte[] message = new byte[length];
    random.nextBytes(message);
    return message;
  }

  private Object[] read(String sender, List<byte[]> parts) {
    return parts.stream()
        .flatMap(part -> topic.join(new Arrival.Bytes(sender, part), MAX_BYTES).stream())
        .map(Arrival.Bytes::body)
        .toArray();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 8_192, 8_193, MAX_BYTES})
  void joinsMessageOfAnyLength(int length) {
    byte[] message = message(length);

    assertArrayEquals(new Object[] {message}, read("a", MessageParts.split(message)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void dropsOnlyMessageThatLostPart(int lost) {
    List<byte[]> parts = MessageParts.split(message(20_000));
    parts.remove(lost);
    byte[] next = message(20_000);
    parts.addAll(MessageParts.split(next));

    assertArrayEquals(new Object[] {next}, read("a", parts));
  }

  @Test
  void joinsInterleavedPartsBySender() {
    String header = "0000000000000007" + "00000002";
    read("a", List.of(HexFormat.of().parseHex(header + "01")));
    read("b", List.of(HexFormat.of().parseHex(header + "02")));

    assertArrayEquals(
        new byte[][] {{1, 3}}, read("a", List.of(HexFormat.of().parseHex(header + "03"))));
  }

  @Test
  void dropsOversizedMessageAndMalformedPart() {
    assertEquals(0, read("a", MessageParts.split(message(MAX_BYTES + 1))).length);
    assertEquals(0, read("a", List.of(new byte[3])).length);
  }
}
