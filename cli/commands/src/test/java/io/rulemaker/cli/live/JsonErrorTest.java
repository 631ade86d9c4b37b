package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a command with JSON output prints one document even if it fails. */
class JsonErrorTest extends LiveConnectionTest {

  private JsonNode document() throws IOException {
    return new ObjectMapper()
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .readTree(output);
  }

  @ParameterizedTest
  @CsvSource({
    "105, resource stop missing --json",
    "105, cluster user remove nobody --output-as JSON",
    "78, cluster keys list --config=/nonexistent/node.yaml --output-as=json",
    "65, -f /nonexistent/cib.xml status --json",
    "64, cluster console disable --port=1 --json",
    "64, cluster console enable --port=none --json",
    "64, cluster init --json",
    "64, cluster unknown --json"
  })
  void errorIsJsonAndRemainsTextOnStandardError(int exitCode, String command) throws IOException {
    refused(exitCode, command.split(" "));

    assertEquals(exitCode, document().required("exitCode").intValue());
    String message = document().required("error").textValue();
    assertFalse(message.isBlank());
    assertTrue(errors.contains(message), errors);
  }

  @Test
  void textOutputHasNoJsonError() {
    refused(ExitCodes.NO_SUCH_THING, "resource", "stop", "--", "--json");

    assertEquals("", output);
  }
}
