package io.rulemaker.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the tables of the node service's README, which tests compare with the service. */
public final class ServiceReadme {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  private ServiceReadme() {}

  /** Returns the names in the first column of the table below a heading. */
  public static Set<String> firstColumn(String heading) throws IOException {
    return Files.readAllLines(Path.of("../engine/node/README.md")).stream()
        .dropWhile(line -> !line.matches("#+ " + heading))
        .dropWhile(line -> !line.startsWith("|"))
        .takeWhile(line -> line.startsWith("|"))
        .flatMap(row -> CODE.matcher(row.substring(0, row.indexOf('|', 1))).results())
        .map(name -> name.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
