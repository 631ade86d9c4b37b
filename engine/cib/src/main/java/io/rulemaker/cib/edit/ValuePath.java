package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.List;

/** Changes an existing value, identified by its path {@code ID.[OPERATION.][INTERVAL.]NAME}. */
record ValuePath(ConfigurationTree tree) {
  private static final List<String> BLOCKS =
      List.of("instance_attributes", "meta_attributes", "utilization", "cluster_property_set");

  void set(String path, String value) throws EditException {
    // IDs may contain dots, so try the longest prefix first.
    for (int end = path.lastIndexOf('.'); end > 0; end = path.lastIndexOf('.', end - 1)) {
      Element owner = tree.find(path.substring(0, end));
      if (owner != null && set(owner, path.substring(end + 1).split("\\."), value)) {
        return;
      }
    }
    throw EditException.notFound(
        "'"
            + path
            + "' is not set; to add a value, use 'rulemaker resource param' or 'rulemaker"
            + " resource meta'");
  }

  private static boolean set(Element owner, String[] names, String value) {
    String name = names[names.length - 1];
    if (names.length > 1) {
      for (Element operation : owner.getOrCreateChild("operations").children("op")) {
        boolean intervalMatches = names.length < 3 || names[1].equals(operation.get("interval"));
        if (intervalMatches && names[0].equals(operation.get("name"))) {
          operation.set(name, value);
          return true;
        }
      }
      return false;
    }
    for (String block : BLOCKS) {
      for (Element set : owner.is(block) ? List.of(owner) : owner.children(block)) {
        Element pair = set.child("nvpair", "name", name);
        if (pair != null) {
          pair.set("value", value);
          return true;
        }
      }
    }
    return false;
  }
}
