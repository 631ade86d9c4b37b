package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a restart is distinguished from a clone. */
class InstanceNamesTest {
  @TempDir Path root;

  private Path createKey() throws IOException {
    return Files.writeString(Files.createDirectory(root.resolve("data")).resolve("key"), "secret");
  }

  @Test
  void restartAfterKeyRenewalIsOnSameHost() throws IOException {
    Path key = createKey();
    String before = InstanceNames.next(key);

    Path renewed = Files.writeString(key.resolveSibling("new"), "renewed");
    Files.move(renewed, key, StandardCopyOption.REPLACE_EXISTING);

    assertFalse(InstanceNames.areOnDifferentHosts(before, InstanceNames.next(key)));
  }

  /** A cloned container has the boot ID, the host name and the paths of its original. */
  @Test
  void copyAtSamePathOnSameKernelIsOnAnotherHost() throws IOException {
    String original = InstanceNames.next(createKey());

    Files.move(root.resolve("data"), root.resolve("original"));

    assertTrue(InstanceNames.areOnDifferentHosts(original, InstanceNames.next(createKey())));
  }
}
