package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.List;

/** Implements {@code pcs stonith level …}: the devices that fence a node, level by level. */
final class PcsFencingLevels {
  private final ConfigurationEdit edit;
  private final PcsArguments words;

  PcsFencingLevels(ConfigurationEdit edit, PcsArguments words) {
    this.edit = edit;
    this.words = words;
  }

  /**
   * Executes {@code stonith level add N NODE DEVICE…}, {@code level remove N [NODE]} or {@code
   * clear}.
   */
  String execute() throws EditException {
    String verb = words.verb("add", "remove", "delete", "clear");
    Element topology = edit.result().getOrCreateChild("fencing-topology");
    if (verb.equals("clear")) {
      words.take("target");
      String target = words.has() ? words.next("the node") : null;
      topology.removeChildren(level -> target == null || target.equals(level.get("target")));
      return "cleared the fencing levels" + (target == null ? "" : " for " + target);
    }
    String index = words.next("the number of the level");
    words.take("target");
    String target = words.has() ? words.next("the node") : null;
    if (!verb.equals("add")) {
      topology.removeChildren(
          level ->
              index.equals(level.get("index"))
                  && (target == null || target.equals(level.get("target"))));
      return "removed fencing level " + index + (target == null ? "" : " for " + target);
    }
    words.take("stonith");
    List<String> used = List.of(String.join(",", words.rest()).split(","));
    for (String device : used) {
      edit.tree().resource(device);
    }
    String id = "fl-" + String.valueOf(target).replaceAll("[^\\w.-]", "-") + "-" + index;
    Element level = topology.add(new Element("fencing-level").set("id", edit.tree().unusedId(id)));
    if (target != null && target.startsWith("regexp%")) {
      level.set("target-pattern", target.substring("regexp%".length()));
    } else if (target != null && target.startsWith("attrib%") && target.indexOf('=') > 0) {
      level.set("target-attribute", target.substring("attrib%".length(), target.indexOf('=')));
      level.set("target-value", target.substring(target.indexOf('=') + 1));
    } else {
      level.set("target", target);
    }
    level.set("index", index).set("devices", String.join(",", used));
    return "set fencing level " + index + " for " + target + " to " + String.join(", ", used);
  }
}
