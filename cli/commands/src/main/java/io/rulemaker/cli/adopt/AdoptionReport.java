package io.rulemaker.cli.adopt;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The result of an adoption check: the imported settings, differences and blockers.
 *
 * @param members the addresses of each member, by name
 * @param settings the settings that are carried over
 * @param actions the actions that Rulemaker would take immediately
 */
public record AdoptionReport(
    String cluster,
    Map<String, List<String>> members,
    Map<String, String> settings,
    List<String> differences,
    List<String> blockers,
    List<String> actions) {

  /** Returns true if there are no blockers and adoption would trigger no actions. */
  @JsonProperty
  public boolean adoptable() {
    return blockers.isEmpty() && actions.isEmpty();
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("Members of " + cluster + ": " + members));
    settings.forEach((name, value) -> lines.add("carried over: " + name + ": " + value));
    differences.forEach(difference -> lines.add("difference: " + difference));
    blockers.forEach(blocker -> lines.add("blocker: " + blocker));
    actions.forEach(action -> lines.add("would run immediately: " + action.strip()));
    if (adoptable()) {
      lines.add("All resources can stay where they are.");
    }
    return lines;
  }
}
