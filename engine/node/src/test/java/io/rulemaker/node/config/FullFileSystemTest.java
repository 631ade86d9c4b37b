package io.rulemaker.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.store.FileConfigurationStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the configuration store on a small file system that another writer keeps full. */
@Tag("system")
class FullFileSystemTest {
  @TempDir Path mountPoint;
  private final List<String> warnings = new ArrayList<>();
  private boolean mounted;

  @BeforeEach
  void mount() throws Exception {
    mounted = run("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", mountPoint.toString());
    assumeTrue(mounted, "mounting a tmpfs requires root");
  }

  @AfterEach
  void unmount() throws Exception {
    assertTrue(!mounted || run("umount", mountPoint.toString()));
  }

  private static boolean run(String... command) throws Exception {
    return new ProcessBuilder(command).start().waitFor() == 0;
  }

  private FileConfigurationStore store() {
    return new FileConfigurationStore(new LocalDirectory(mountPoint.resolve("cib")), warnings::add);
  }

  private static MemberDocument document(long term, int size) {
    Element cib = new Element("cib").set("validate-with", "pacemaker-4.0");
    return new MemberDocument(term, term, cib.set("update-reason", "x".repeat(size)));
  }

  private void fill() throws IOException {
    Path log = mountPoint.resolve("log");
    try (OutputStream out =
        Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      assertThrows(
          IOException.class,
          () -> {
            while (true) {
              out.write(new byte[512]);
            }
          });
    }
    assertEquals(0, Files.getFileStore(mountPoint).getUsableSpace());
  }

  @Test
  void storesAnyNumberOfGrowingVersions() throws Exception {
    store().store(document(1, 100));
    for (int term = 2; term < 30; term++) {
      fill();
      store().store(document(term, 1_000 * term));

      MemberDocument loaded = store().load().orElseThrow();
      assertEquals(term, loaded.promised());
      assertEquals(1_000 * term, loaded.cib().get("update-reason").length());
      assertFalse(loaded.recovering());
    }
    assertEquals(List.of(), warnings);
  }

  @Test
  void keepsVersionAndReserveIfNewVersionDoesNotFit() throws Exception {
    store().store(document(1, 100));
    fill();

    assertThrows(StoreException.class, () -> store().store(document(2, 100_000)));

    assertEquals(1, store().load().orElseThrow().promised());
    fill();
    store().store(document(3, 100));
    assertEquals(3, store().load().orElseThrow().promised());
  }
}
