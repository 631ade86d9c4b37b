package io.rulemaker.node.https;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.node.integration.IncomingMessageMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Fuzzes the bodies of HTTPS requests. */
class HttpsBodyFuzzer {
  private static final Element CIB = new FakeCluster().cib;

  @FuzzTest(maxDuration = "10m")
  void apiRequest(byte[] data) {
    for (Class<?> body : ChangeRoutes.class.getDeclaredClasses()) {
      try {
        if (body.isRecord()
            && Exchange.JSON.readValue(data, body) instanceof ChangeRoutes.Policies policies) {
          policies.sources();
        }
      } catch (IOException rejected) {
        // The server responds with status 400.
      }
    }
  }

  @FuzzTest(maxDuration = "10m")
  void integrationMessage(byte[] data) {
    Integration integration = new Integration("a", Integration.Kind.WEBHOOK, true, Map.of());
    try {
      IncomingMessageMapper.read(integration, new String(data, UTF_8), CIB, host -> List.of());
    } catch (IllegalArgumentException rejected) {
      // The server responds with status 400.
    }
  }
}
