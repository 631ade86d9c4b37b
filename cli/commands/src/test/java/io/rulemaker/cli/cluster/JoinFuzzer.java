package io.rulemaker.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.rulemaker.admin.common.AdminException;
import java.io.IOException;
import java.nio.file.Path;

/** Fuzzes both directions of a join: the code that a host sends, and the response. */
class JoinFuzzer {
  @FuzzTest(maxDuration = "10m")
  void code(byte[] data) {
    try {
      JoinCode.parse(new String(data, UTF_8)).admits(data);
    } catch (AdminException rejected) {
      // Expected: the command reports this as a mistyped code.
    }
  }

  @FuzzTest(maxDuration = "10m")
  void response(byte[] data) {
    Invitation.Welcome welcome;
    try {
      welcome = InvitedHost.parse(data);
    } catch (IOException rejected) {
      return;
    }
    if (welcome.guest() != null) {
      assertNotNull(welcome.guest().role());
      assertNotNull(welcome.guest().addresses());
      welcome.files().keySet().forEach(name -> assertNotNull(Path.of(name).getFileName()));
    }
  }
}
