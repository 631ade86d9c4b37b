package io.rulemaker.harness.lab.trial;

import io.rulemaker.harness.lab.LabDiagnostics;
import io.rulemaker.harness.lab.LabException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * Saves diagnostics of a cluster after each failure, in a separate directory each time.
 *
 * @param folder the parent of those directories; existing content is never overwritten
 */
public record Evidence(WebCluster cluster, Path folder) {
  /**
   * Saves diagnostics of the current state.
   *
   * @param what a word that identifies the failure, used in the directory name
   * @return a report message that names the directory, or the reason why nothing was saved
   */
  public String keep(String what) {
    try {
      Path own = nextUnusedPath(folder, what);
      new LabDiagnostics(cluster.lab())
          .keep(own, cluster.stack().questions(), cluster.stack().logs());
      return "diagnostics saved in [" + own + "]";
    } catch (LabException e) {
      // Continue the test: its results matter more than the diagnostics.
      return "cannot save diagnostics: " + e.getMessage();
    }
  }

  /**
   * Returns the first path of the form {@code what-N} in {@code folder} that does not exist yet.
   */
  static Path nextUnusedPath(Path folder, String what) {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> folder.resolve(what + "-" + number))
        .filter(path -> Files.notExists(path))
        .findFirst()
        .orElseThrow();
  }
}
