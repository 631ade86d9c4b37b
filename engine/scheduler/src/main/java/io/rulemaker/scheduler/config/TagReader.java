package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.ArrayList;
import java.util.List;

/** Reads the {@code tags} section (CF-60). */
final class TagReader {
  private TagReader() {}

  static void read(Cluster cluster) {
    Element section = cluster.document.section("tags");
    if (section == null) {
      return;
    }
    for (Element tag : section.children("tag")) {
      if (tag.id() == null) {
        cluster.error(
            Code.MISSING_SETTING, tag, "the tag is ignored because it has no id", "add an id");
        continue;
      }
      List<String> ids = cluster.tags.computeIfAbsent(tag.id(), id -> new ArrayList<>());
      for (Element reference : tag.children("obj_ref")) {
        if (reference.id() == null) {
          cluster.error(
              Code.MISSING_SETTING,
              tag,
              "the obj_ref is ignored because it has no id",
              "specify a resource id");
        } else if (!ids.contains(reference.id())) {
          ids.add(reference.id());
        }
      }
    }
  }
}
