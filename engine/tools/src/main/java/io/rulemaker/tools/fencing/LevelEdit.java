package io.rulemaker.tools.fencing;

import io.rulemaker.admin.change.Change;
import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.ExitStatus;
import java.util.List;
import java.util.Map;

/**
 * Changes a fencing level in the configuration.
 *
 * @param target {@code NODE}, {@code @PATTERN} or {@code ATTRIBUTE=VALUE}
 * @param index the number of the level; 0 selects all levels for deletion
 */
record LevelEdit(String target, int index) {
  private static final String TOPOLOGY = "fencing-topology";
  private static final int MAX_INDEX = 9;

  /** Creates or replaces the level. */
  Change set(List<String> devices) {
    if (index < 1 || index > MAX_INDEX || devices.isEmpty()) {
      throw ExitStatus.USAGE.exception(
          "--register-level requires an --index from 1 to 9 and at least one --device");
    }
    return context ->
        context.editUnvalidated(
            (edit, state) -> {
              for (String device : devices) {
                edit.tree().resource(device); // fails unless it is configured
              }
              Element topology = edit.result().getOrCreateChild(TOPOLOGY);
              topology.removeChildren(this::matches);
              String id = "fl-" + target.replaceAll("[^\\w.-]", "_") + "-" + index;
              Element level = topology.add("fencing-level", edit.tree().unusedId(id));
              selector().forEach(pair -> level.set(pair.getKey(), pair.getValue()));
              level.set("index", Integer.toString(index)).set("devices", String.join(",", devices));
              return "Set fencing level " + index + " of " + target;
            });
  }

  Change delete() {
    return context ->
        context.editUnvalidated(
            (edit, state) -> {
              edit.result().children(TOPOLOGY).forEach(all -> all.removeChildren(this::matches));
              return "Deleted fencing levels of " + target;
            });
  }

  private boolean matches(Element level) {
    return (index == 0 || Integer.toString(index).equals(level.get("index")))
        && selector().stream().allMatch(pair -> pair.getValue().equals(level.get(pair.getKey())));
  }

  /** Returns the XML attributes that express the target. */
  private List<Map.Entry<String, String>> selector() {
    if (target.startsWith("@")) {
      return List.of(Map.entry("target-pattern", target.substring(1)));
    }
    String[] parts = target.split("=", 2);
    return parts.length == 1
        ? List.of(Map.entry("target", target))
        : List.of(Map.entry("target-attribute", parts[0]), Map.entry("target-value", parts[1]));
  }
}
