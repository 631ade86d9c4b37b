package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.ConfiguredParameter;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;

/** Checks resource and operation defaults, because a misspelled name would be silently ignored. */
record DefaultsCheck(Cluster cluster) {

  void check() {
    checkSection("rsc_defaults", OptionNames.META, OptionNames.OPERATION, "op_defaults");
    checkSection("op_defaults", OptionNames.OPERATION, OptionNames.META, "rsc_defaults");
  }

  private void checkSection(
      String name, List<String> known, List<String> others, String otherSection) {
    Element section = cluster.document.configuration(name);
    if (section == null) {
      return;
    }
    for (Element block : section.children("meta_attributes")) {
      for (Element pair : ConfiguredParameter.pairs(cluster, block)) {
        String setting = pair.get("name", "");
        if (!known.contains(setting) && others.contains(setting)) {
          cluster.warn(
              section,
              "default '" + setting + "' has no effect here",
              "move it to " + otherSection);
        } else if (OptionNames.CLUSTER.contains(setting)) {
          cluster.warn(
              section,
              "default '" + setting + "' has no effect here",
              "set it as a cluster property");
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
