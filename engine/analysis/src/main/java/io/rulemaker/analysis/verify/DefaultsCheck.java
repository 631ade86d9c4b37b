package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;

/** Checks resource and operation defaults, because a misspelled name would be silently ignored. */
record DefaultsCheck(Cluster cluster) {
  private static final List<String> OPERATION_DEFAULT_NAMES =
      List.of(
          "description",
          "enabled",
          "interval",
          "interval-origin",
          "on-fail",
          "record-pending",
          "role",
          "start-delay",
          "timeout");

  void check() {
    checkSection("rsc_defaults", ResourceCheck.META, OPERATION_DEFAULT_NAMES, "op_defaults");
    checkSection("op_defaults", OPERATION_DEFAULT_NAMES, ResourceCheck.META, "rsc_defaults");
  }

  private void checkSection(
      String name, List<String> known, List<String> others, String otherSection) {
    Element section = cluster.document.configuration(name);
    if (section == null) {
      return;
    }
    for (Element block : section.children("meta_attributes")) {
      for (Element pair : block.children("nvpair")) {
        String setting = pair.get("name", "");
        if (!known.contains(setting) && others.contains(setting)) {
          cluster.warn(
              section,
              "default '" + setting + "' has no effect here",
              "move it to " + otherSection);
        } else if (setting.equals("on-fail")) {
          ResourceCheck.checkOnFail(cluster, section, pair.get("value", ""));
        } else {
          String message = "default '" + setting + "' is unknown and has no effect";
          SpellingSuggester.suggest(setting, known)
              .ifPresent(remedy -> cluster.warn(section, message, remedy));
        }
      }
    }
  }
}
