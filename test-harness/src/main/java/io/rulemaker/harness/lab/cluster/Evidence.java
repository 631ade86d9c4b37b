package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.LabDiagnostics;
import io.rulemaker.harness.lab.LabException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * Saves the diagnostics of a cluster to a new directory after each failure.
 *
 * @param parent the directory in which the new directories are created; existing content is never
 *     overwritten
 */
public record Evidence(WebCluster cluster, Path parent) {
  /**
   * Saves diagnostics of the current state.
   *
   * @param what a word that identifies the failure, used in the directory name
   * @return a report message that names the directory, or the reason why nothing was saved
   */
  public String save(String what) {
    try {
      Path directory = nextUnusedPath(parent, what);
      new LabDiagnostics(cluster.lab())
          .collect(directory, cluster.stack().diagnosticScripts(), cluster.stack().logs());
      return "diagnostics saved in '" + directory + "'";
    } catch (LabException e) {
      // Continue the test: its results matter more than the diagnostics.
      return "cannot save diagnostics: " + e.getMessage();
    }
  }

  /** Returns the first path of the form {@code parent/what-N} that does not exist yet. */
  static Path nextUnusedPath(Path parent, String what) {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> parent.resolve(what + "-" + number))
        .filter(path -> Files.notExists(path))
        .findFirst()
        .orElseThrow();
  }
}
