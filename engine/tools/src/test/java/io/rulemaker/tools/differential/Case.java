package io.rulemaker.tools.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A sequence of commands that runs on a fresh copy of some files.
 *
 * <p>A case file has one case per line; see {@link Step}. The line {@code files CIB [FILE]...}
 * selects the files from the same directory for the following cases. The first becomes {@code
 * cib.xml}, which {@code CIB_file} names. The line {@code differs REASON} marks the last command of
 * the next case as a known difference: it must fail or leave the same files.
 *
 * @param place the file name and line number
 * @param difference the line with the reason why the results differ, or null if they must be
 *     identical
 */
record Case(String place, String line, List<Path> files, String difference) {
  static final Path DIRECTORY = Path.of("src/test/resources/cases");

  /** Returns the cases of all files. */
  static List<Case> all() throws IOException {
    List<Case> cases = new ArrayList<>();
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      for (Path file : files.filter(f -> f.toString().endsWith(".cases")).sorted().toList()) {
        cases.addAll(read(file));
      }
    }
    return cases;
  }

  private static List<Case> read(Path file) throws IOException {
    List<Case> cases = new ArrayList<>();
    List<Path> files = List.of();
    String difference = null;
    int number = 0;
    for (String line : Files.readAllLines(file)) {
      number++;
      if (line.startsWith("files ")) {
        files = List.of(line.split(" +")).stream().skip(1).map(file::resolveSibling).toList();
      } else if (line.startsWith("differs ")) {
        difference = line;
      } else if (!line.isBlank() && !line.startsWith("#")) {
        cases.add(new Case(file.getFileName() + ":" + number, line, files, difference));
        difference = null;
      }
    }
    return cases;
  }

  List<Step> steps() {
    return Step.parse(line);
  }
}
