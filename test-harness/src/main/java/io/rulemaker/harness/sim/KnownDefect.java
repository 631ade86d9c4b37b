package io.rulemaker.harness.sim;

import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * An entry of {@code failing-seeds.yaml}: a defect of the product that simulation runs expose.
 *
 * @param violation a regular expression that matches part of each seed's violation
 * @param distinctive whether no other defect causes that violation, so that a mutant cannot claim
 *     it
 * @param seeds the failing seeds, by the arguments of {@code try}, such as {@code faults --witness}
 */
public record KnownDefect(
    String defect, String violation, boolean distinctive, Map<String, List<Long>> seeds) {
  /** Reads the list from the directory of this module. */
  public static List<KnownDefect> read(Path module) throws YamlException {
    return List.of(YamlFile.read(module.resolve("failing-seeds.yaml")).bind(KnownDefect[].class));
  }

  /** Returns whether a violation is distinctive of one of the defects. */
  public static boolean explain(List<KnownDefect> defects, String problem) {
    return defects.stream().anyMatch(defect -> defect.distinctive() && defect.matches(problem));
  }

  boolean matches(String problem) {
    return problem != null && Pattern.compile(violation).matcher(problem).find();
  }
}
