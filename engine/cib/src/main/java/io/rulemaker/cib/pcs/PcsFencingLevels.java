package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.function.Predicate;

/** Implements {@code pcs stonith level …}, which manages the fencing topology. */
final class PcsFencingLevels {
  private final ConfigurationEdit edit;
  private final PcsArguments words;

  PcsFencingLevels(ConfigurationEdit edit, PcsArguments words) {
    this.edit = edit;
    this.words = words;
  }

  /**
   * Executes {@code stonith level add N NODE DEVICE…}, {@code remove|delete N [NODE] [DEVICE…]} or
   * {@code clear [NODE] [DEVICE…]}. The keywords {@code target} and {@code stonith} may precede the
   * node and the devices.
   */
  String execute() throws EditException {
    String verb = words.verb("add", "remove", "delete", "clear");
    String index = verb.equals("clear") ? null : words.next("the number of the level");
    boolean hasTarget = words.take("target") || words.has() && !words.peek().equals("stonith");
    String target = hasTarget ? words.next("the node") : null;
    boolean hasDevices = words.take("stonith") || words.has();
    String devices = hasDevices ? String.join(",", words.rest()) : null;
    Element topology = edit.result().getOrCreateChild("fencing-topology");
    return verb.equals("add")
        ? add(topology, index, target, devices)
        : remove(topology, index, target, devices);
  }

  /** Removes the fencing levels that match all non-null arguments. */
  private static String remove(Element topology, String index, String target, String devices)
      throws EditException {
    Predicate<Element> matches =
        level ->
            (index == null || index.equals(level.get("index")))
                && (target == null || target.equals(level.get("target")))
                && (devices == null || devices.equals(level.get("devices")));
    String scope =
        (target == null ? "" : " for " + target) + (devices == null ? "" : " with " + devices);
    if (!scope.isEmpty() && topology.children().stream().noneMatch(matches)) {
      throw new EditException(
          EditException.Kind.NOT_FOUND,
          "found no matching fencing level" + scope + "; see 'rulemaker config level'");
    }
    topology.removeChildren(matches);
    return (index == null ? "cleared the fencing levels" : "removed fencing level " + index)
        + scope;
  }

  private String add(Element topology, String index, String target, String devices)
      throws EditException {
    if (target == null || devices == null) {
      throw new EditException("a fencing level requires a node and at least one device");
    }
    for (String device : devices.split(",")) {
      edit.tree().resource(device);
    }
    String id = "fl-" + target.replaceAll("[^\\w.-]", "-") + "-" + index;
    Element level = topology.add(new Element("fencing-level").set("id", edit.tree().unusedId(id)));
    if (target.startsWith("regexp%")) {
      level.set("target-pattern", target.substring("regexp%".length()));
    } else if (target.startsWith("attrib%") && target.indexOf('=') > 0) {
      level.set("target-attribute", target.substring("attrib%".length(), target.indexOf('=')));
      level.set("target-value", target.substring(target.indexOf('=') + 1));
    } else {
      level.set("target", target);
    }
    level.set("index", index).set("devices", devices);
    return "set fencing level " + index + " for " + target + " to " + devices.replace(",", ", ");
  }
}
