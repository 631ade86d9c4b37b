package io.rulemaker.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataMountTest {
  @TempDir Path root;

  @Test
  void waitsOnlyForFileSystemOfDataDirectory() throws IOException {
    String entry = "server:/export " + root.toRealPath() + "/srv/ nfs _netdev 0 0\n";
    DataMount check =
        new DataMount(
            Files.writeString(root.resolve("fstab"), entry),
            Files.writeString(root.resolve("mounts"), ""));

    assertTrue(check.obstacle(root.resolve("srv/data")).orElseThrow().endsWith("is not mounted"));
    assertEquals(Optional.empty(), check.obstacle(root.resolve("srv2/data")));

    Files.writeString(check.mounts(), entry);
    assertEquals(Optional.empty(), check.obstacle(root.resolve("srv/data")));
  }

  @Test
  void waitsForDirectoryThatCannotBeCreated() throws IOException {
    Path data = Files.createFile(root.resolve("file")).resolve("data");

    assertTrue(DataMount.LOCAL.obstacle(data).orElseThrow().endsWith("cannot be created"));
  }
}
