package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/** Checks resource and operation defaults, because a misspelled one would be silently ignored. */
final class DefaultsCheck {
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

  private final Cluster cluster;

  DefaultsCheck(Cluster cluster) {
    this.cluster = cluster;
  }

  void check() {
    section("rsc_defaults", ResourceCheck.META, OPERATION_DEFAULT_NAMES, "op_defaults");
    section("op_defaults", OPERATION_DEFAULT_NAMES, ResourceCheck.META, "rsc_defaults");
  }

  private void section(String name, List<String> known, List<String> others, String home) {
    Element section = cluster.document.configuration(name);
    if (section == null) {
      return;
    }
    for (Element block : section.children("meta_attributes")) {
      for (Element pair : block.children("nvpair")) {
        String setting = pair.get("name", "");
        if (!known.contains(setting) && others.contains(setting)) {
          cluster.warn(
              section, "default [" + setting + "] has no effect here", "move it to " + home);
        } else if (SpellingSuggester.nearest(setting, known) != null) {
          cluster.warn(
              section,
              "default [" + setting + "] is unknown and has no effect",
              SpellingSuggester.proposal(setting, known));
        } else if (setting.equals("on-fail")) {
          onFail(section, pair.get("value", ""));
        }
      }
    }
  }

  private void onFail(Element section, String value) {
    if (!ResourceCheck.ON_FAIL.contains(value.toLowerCase(Locale.ROOT))) {
      cluster.error(
          section,
          "on-fail [" + value + "] is unknown; the default applies",
          "use one of " + String.join(" ", new TreeSet<>(ResourceCheck.ON_FAIL)));
    }
  }
}
