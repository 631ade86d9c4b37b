package io.rulemaker.scenarios;

import io.rulemaker.common.yaml.YamlFile;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects actions in a scenario: {@code TASK [RESOURCE [on NODE]]} or {@code fence [NODE]}. Each
 * component is {@link #ANY} if it is omitted or a wildcard.
 */
public record ActionPattern(String task, String resource, String node) {
  /** The wildcard. */
  public static final String ANY = "*";

  /** The operations of resource agents. {@code monitor} means a recurring monitor. */
  static final Set<String> OPERATIONS =
      Set.of(
          "start",
          "stop",
          "monitor",
          "probe",
          "promote",
          "demote",
          "migrate_to",
          "migrate_from",
          "notify",
          "reload-agent");

  private static final Set<String> FENCING = Set.of("fence", "unfence");

  private static final Set<String> TASKS =
      Stream.of(OPERATIONS, FENCING, Set.of(ANY)).flatMap(Set::stream).collect(Collectors.toSet());

  /**
   * Parses a pattern.
   *
   * @throws IllegalArgumentException if the task is unknown or the syntax is invalid
   */
  public static ActionPattern parse(String text) {
    String[] words = text.strip().split("\\s+");
    if (!TASKS.contains(words[0])) {
      throw new IllegalArgumentException(YamlFile.unknown("action", words[0], TASKS));
    }
    String second = words.length > 1 ? words[1] : ANY;
    boolean fencing = FENCING.contains(words[0]);
    if (words.length <= 2) {
      return new ActionPattern(words[0], fencing ? ANY : second, fencing ? second : ANY);
    }
    if (fencing || words.length != 4 || !words[2].equals("on")) {
      throw new IllegalArgumentException(
          "invalid action '%s'; expected 'TASK RESOURCE', 'TASK RESOURCE on NODE' or 'fence NODE'"
              .formatted(text));
    }
    return new ActionPattern(words[0], second, words[3]);
  }

  /** Returns a copy that selects another resource. */
  public ActionPattern withResource(String id) {
    return new ActionPattern(task, id, node);
  }

  @Override
  public String toString() {
    if (FENCING.contains(task)) {
      return task + " " + node;
    }
    return task + " " + resource + (node.equals(ANY) ? "" : " on " + node);
  }
}
