package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.LabException;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The files that {@code ocf:heartbeat:Dummy} creates for its running resources. Their modification
 * times show when the resources started, so infrequent polling gives exact results.
 *
 * @param directories the state directory of each host
 */
record StateFiles(List<Path> directories) {
  static final String DIRECTORY = "/run/resource-agents";

  static String name(String resource) {
    return "Dummy-" + resource + ".state";
  }

  /**
   * Returns when the last file was created, in ms since the epoch, if each of the expected files
   * exists on exactly one host and there are no others.
   */
  Optional<Long> completedAt(Set<String> expected) throws LabException {
    List<File> files = new ArrayList<>();
    for (Path directory : directories) {
      File[] found = directory.toFile().listFiles((parent, name) -> name.endsWith(".state"));
      if (found == null) {
        throw new LabException("cannot list '" + directory + "'");
      }
      files.addAll(List.of(found));
    }
    if (files.size() != expected.size()
        || !Set.copyOf(files.stream().map(File::getName).toList()).equals(expected)) {
      return Optional.empty();
    }
    return files.stream().map(File::lastModified).max(Long::compare);
  }
}
