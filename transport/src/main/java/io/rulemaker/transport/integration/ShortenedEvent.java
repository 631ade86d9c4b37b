package io.rulemaker.transport.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Fits an event into a number of bytes, so that it remains a valid JSON object. */
final class ShortenedEvent {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private ShortenedEvent() {}

  /** Returns the event itself if it fits; otherwise a part of it, with {@code truncated} set. */
  static String of(String json, int maxBytes) throws JsonProcessingException {
    if (size(json) <= maxBytes) {
      return json;
    }
    ObjectNode event = MAPPER.readValue(json, ObjectNode.class).put("truncated", true);
    for (String field : List.of("causes", "incident", "details", "text", "subject")) {
      while (event.has(field) && size(event.toString()) > maxBytes) {
        shorten(event, field);
      }
    }
    return event.toString();
  }

  /** Removes the last quarter of a list or a text, and any other value entirely. */
  private static void shorten(ObjectNode event, String field) {
    JsonNode value = event.get(field);
    if (value instanceof ArrayNode list && list.size() > 1) {
      for (int keep = list.size() * 3 / 4; list.size() > keep; ) {
        list.remove(list.size() - 1);
      }
    } else if (value.isTextual() && !value.asText().isEmpty()) {
      String text = value.asText();
      int keep = text.codePointCount(0, text.length()) * 3 / 4;
      event.put(field, text.substring(0, text.offsetByCodePoints(0, keep)));
    } else {
      event.remove(field);
    }
  }

  private static int size(String text) {
    return text.getBytes(UTF_8).length;
  }
}
