package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.place.ResourcePattern;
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
    for (Element tag : children(configuration, "tags")) {
      if (refersToAny(tag, ids)) {
        ids.add(tag.id());
      }
    }
    CibDocument document = new CibDocument(cib);
    for (Element constraint : children(configuration, "constraints")) {
      if (constraint.name().equals("rsc_location") && appliesToAny(document, constraint, ids)) {
        text.append(CibWriter.write(constraint));
      }
    }
    children(configuration, "fencing-topology")
        .forEach(level -> text.append(CibWriter.write(level)));
    return Integer.toHexString(text.toString().hashCode());
  }

  /** Returns whether the configuration of a CIB has a fence device. */
  public static boolean hasDevices(Element cib) {
    return children(cib.child("configuration"), "resources").stream()
        .anyMatch(resource -> collectDevices(resource, new HashSet<>()));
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

  /** Returns whether a location constraint selects one of the ids by name, pattern or set. */
  private static boolean appliesToAny(CibDocument document, Element location, Set<String> ids) {
    if (location.has("rsc-pattern")) {
      ResourcePattern pattern = ResourcePattern.compile(location.get("rsc-pattern"));
      return pattern != null
          && ids.stream().anyMatch(id -> id != null && pattern.match(id) != null);
    }
    return ids.contains(location.get("rsc"))
        || location.children("resource_set").stream()
            .map(document::resolve)
            .anyMatch(set -> set != null && refersToAny(set, ids));
  }

  private static boolean refersToAny(Element tagOrSet, Set<String> ids) {
    return tagOrSet.children().stream().anyMatch(reference -> ids.contains(reference.id()));
  }

  private static List<Element> children(Element configuration, String section) {
    Element parent = configuration == null ? null : configuration.child(section);
    return parent == null ? List.of() : parent.children();
  }
}
