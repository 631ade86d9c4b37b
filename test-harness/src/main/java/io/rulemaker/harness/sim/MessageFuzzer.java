package io.rulemaker.harness.sim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.controller.port.Message;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Corrupts encoded messages by making fields missing, null, of the wrong type, or extreme. Most
 * results are messages that Rulemaker would never send.
 */
final class MessageFuzzer {
  private static final List<String> TEXTS =
      List.of(
          "",
          " ",
          "\n",
          "\u0000",
          "nosuch",
          "#uname",
          "a=b",
          "../../etc/passwd",
          "$(reboot)",
          "7.5G",
          "-1",
          "99999999999999999999",
          "INFINITY",
          "value++",
          "value+=x",
          "%1",
          "(.*a){25}c",
          "<x/>",
          "<cib/>",
          "<cib part=\"1\"><x/></cib>",
          "<cib part=\"1\"><configuration/></cib>",
          "\uD800",
          "n".repeat(2_000),
          "v".repeat(200_000));

  private static final List<Long> NUMBERS =
      List.of(-1L, 0L, 1L, 1L << 31, Long.MAX_VALUE, Long.MIN_VALUE);

  private final RandomChoices random;
  private final ObjectMapper json = new ObjectMapper();
  private final WireFormat wire = new WireFormat();

  /** A position in a JSON message: an object field or an array element. */
  private record Slot(JsonNode parent, String field, int index) {
    void put(JsonNode value) {
      if (parent instanceof ObjectNode object) {
        object.set(field, value);
      } else {
        ((ArrayNode) parent).set(index, value);
      }
    }

    void clear() {
      if (parent instanceof ObjectNode object) {
        object.remove(field);
      } else {
        ((ArrayNode) parent).remove(index);
      }
    }
  }

  MessageFuzzer(RandomChoices random) {
    this.random = random;
  }

  /** Returns a corrupted message; empty if the decoder rejects it, which is a valid outcome. */
  Optional<Message> corruptMessage(Message message) {
    try {
      ObjectNode envelope = (ObjectNode) json.readTree(wire.write(new Envelope("x", 1, message)));
      int changes = random.between(1, 3);
      for (int i = 0; i < changes; i++) {
        change(envelope);
      }
      return wire.read(json.writeValueAsBytes(envelope)).map(Envelope::message);
    } catch (WireFormat.WireException e) {
      if (e.getMessage().isBlank() || e.getMessage().contains("\n")) {
        throw new InvariantViolation(
            "the error message spans several lines: '" + e.getMessage() + "'");
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a random edge-case string. */
  String text() {
    return random.pick(TEXTS);
  }

  private void change(ObjectNode envelope) {
    List<Slot> slots = new ArrayList<>();
    collect(envelope.get("body"), slots);
    if (slots.isEmpty()) {
      return;
    }
    Slot slot = random.pick(slots);
    JsonNodeFactory nodes = JsonNodeFactory.instance;
    switch (random.between(0, 7)) {
      case 0, 1 -> slot.clear();
      case 2 -> slot.put(nodes.nullNode());
      case 3, 4 -> slot.put(nodes.textNode(text()));
      case 5 -> slot.put(nodes.numberNode(random.pick(NUMBERS)));
      case 6 -> slot.put(random.percent(50) ? nodes.arrayNode() : nodes.objectNode());
      default -> slot.put(nodes.booleanNode(random.percent(50)));
    }
  }

  private static void collect(JsonNode node, List<Slot> slots) {
    if (node instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> field : object.properties()) {
        slots.add(new Slot(object, field.getKey(), 0));
        collect(field.getValue(), slots);
      }
    } else if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        slots.add(new Slot(array, null, i));
        collect(array.get(i), slots);
      }
    }
  }
}
