package io.rulemaker.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.Members;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.KeyFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the automatic revocation of keys by a member. */
class KeyRevocationTest {
  private final Instant afterExpiry = Instant.now().plus(Duration.ofDays(31));
  private KeyFiles files;
  private KeyRevocation revocation;

  @BeforeEach
  void createKeys(@TempDir Path directory) {
    files = new TestKeys(directory).files("a");
    revocation = new KeyRevocation(files);
  }

  private List<String> valid() throws IOException {
    return files.readList().stream().filter(EnrolledKey::isValid).map(EnrolledKey::node).toList();
  }

  private void check(int times, boolean quorate, Instant now) {
    for (int i = 0; i < times; i++) {
      revocation.check(quorate, List.of("a", "b"), now);
    }
  }

  @Test
  void revokesRemovedMember() throws IOException {
    revocation.setMembers(Members.first(TestKeys.MEMBERS, Map.of(), false).without("b"));
    revocation.revokeRemoved();
    assertEquals(List.of("a", "c", "d", "x", "y"), valid());
  }

  @Test
  void revokesExpiredKeysOfAbsentNodesAfterAGracePeriodWithQuorum() throws IOException {
    check(KeyRevocation.GRACE_CHECKS + 1, true, Instant.now());
    check(KeyRevocation.GRACE_CHECKS + 1, false, afterExpiry);
    check(KeyRevocation.GRACE_CHECKS, true, afterExpiry);
    assertEquals(List.of("a", "b", "c", "d", "x", "y"), valid());

    check(1, true, afterExpiry);
    assertEquals(List.of("a", "b"), valid());
  }
}
