package io.rulemaker.transport.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an event of any content fits a syslog message as valid JSON. */
class ShortenedEventTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @ParameterizedTest
  @ValueSource(strings = {"x", "\"\\\n", "ノ", "😀"})
  void shortensLongTextBetweenCharacters(String unit) throws IOException {
    String text = unit.repeat(5_000);
    String json = MAPPER.createObjectNode().put("id", "demo/1").put("text", text).toString();

    byte[] sent = ShortenedEvent.of(json, 500).getBytes(UTF_8);

    JsonNode event = MAPPER.readTree(sent);
    assertTrue(sent.length <= 500 && sent.length > 250, event.toString());
    assertTrue(text.startsWith(event.path("text").asText()));
    assertEquals("demo/1", event.path("id").asText());
    assertTrue(event.path("truncated").asBoolean());
  }

  @Test
  void givesUpTheDataOfAnIncidentBeforeItsText() throws IOException {
    String json = "{\"text\":\"db is down\",\"incident\":{\"a\":\"" + "x".repeat(500) + "\"}}";
    assertEquals("{\"text\":\"db is down\",\"truncated\":true}", ShortenedEvent.of(json, 100));
    assertEquals(json, ShortenedEvent.of(json, json.length()));
  }
}
