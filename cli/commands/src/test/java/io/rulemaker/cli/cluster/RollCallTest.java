package io.rulemaker.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.transport.identity.Bytes;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the join requests prove that no listed host is in a cluster. */
class RollCallTest {

  /** Each request is the name of a host, followed by the number of its run. */
  @ParameterizedTest
  @CsvSource({
    "a1 b1 a1 b1, true",
    "a1 a1 a1 a1, false",
    "a1 b1 b1 b1, false", // a may have joined the old cluster before b was wiped.
    "a1 a1 b1 b1, false",
    "a1 b1 a1 b2 b2, false",
    "a1 b1 a1 b2 b2 a1, true"
  })
  void everyHostMustAskAgainAfterAllHaveAsked(String requests, boolean complete) {
    RollCall call = new RollCall(List.of("a", "b"));

    for (String request : requests.split(" ")) {
      call.record(request.substring(0, 1), Bytes.utf8(request));
    }

    assertEquals(complete, call.result().isPresent());
  }
}
