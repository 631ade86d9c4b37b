package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Computes a digest of the parts of a configuration that affect fence devices. */
public final class FencingDigest {
  private FencingDigest() {}

  /**
   * Returns a short hash of the fence devices, their location constraints and the fencing levels.
   *
   * @param cib the whole CIB; only its configuration is read
   */
  public static String of(Element cib) {
    Element configuration = cib.child("configuration");
    StringBuilder text = new StringBuilder();
    Set<String> ids = new HashSet<>();
    List<Element> resources = children(configuration, "resources");
    resources.stream()
        .filter(each -> each.name().equals("template") && "stonith".equals(each.get("class")))
        .forEach(template -> ids.add(template.id()));
    for (Element resource : resources) {
      if (collectDevices(resource, ids)) {
        text.append(CibWriter.write(resource));
      }
    }
    for (Element constraint : children(configuration, "constraints")) {
      if (constraint.name().equals("rsc_location") && ids.contains(constraint.get("rsc"))) {
        text.append(CibWriter.write(constraint));
      }
    }
    children(configuration, "fencing-topology")
        .forEach(level -> text.append(CibWriter.write(level)));
    return Integer.toHexString(text.toString().hashCode());
  }

  /**
   * Returns whether a resource is or contains a fence device. Adds the id of each such resource to
   * {@code ids}.
   */
  private static boolean collectDevices(Element resource, Set<String> ids) {
    boolean found =
        "stonith".equals(resource.get("class")) || ids.contains(resource.get("template"));
    for (Element child : resource.children()) {
      found |= collectDevices(child, ids);
    }
    if (found) {
      ids.add(resource.id());
    }
    return found;
  }

  private static List<Element> children(Element configuration, String section) {
    Element parent = configuration == null ? null : configuration.child(section);
    return parent == null ? List.of() : parent.children();
  }
}
