package io.rulemaker.scheduler.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that every recorded cluster in the conformance corpus can be read. Skipped if the corpus is
 * not specified.
 */
class CorpusReadingTest {
  @Test
  void readsConfigurationOfEveryCibInCorpus() throws Exception {
    String directory = System.getProperty("rulemaker.cts");
    assumeTrue(
        directory != null, "no conformance corpus; set -Drulemaker.cts=DIR (see CONTRIBUTING.md)");
    List<Path> files;
    try (Stream<Path> list = Files.list(Path.of(directory, "xml"))) {
      files = list.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
    }
    List<String> failures = new ArrayList<>();
    for (Path file : files) {
      try {
        unpack(file);
      } catch (Exception | AssertionError e) {
        failures.add(file.getFileName() + ": " + e);
      }
    }
    assertEquals(List.of(), failures);
  }

  private static void unpack(Path file) throws Exception {
    Element cib = CibReader.read(file);
    SchemaUpgrade.upgrade(cib, notice -> {});
    assertEquals("cib", cib.name());
    Cluster cluster = new Cluster(cib, 1_700_000_000L, PolicySet.builtIn());
    ConfigurationReader.read(cluster);
    for (Resource resource : cluster.resourcesById.values()) {
      assertNotNull(resource.placement.allowed(), () -> "no table: " + resource);
    }
  }
}
