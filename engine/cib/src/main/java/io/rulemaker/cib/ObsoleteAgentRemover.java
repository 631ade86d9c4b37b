package io.rulemaker.cib;

import java.util.HashSet;
import java.util.Set;

/**
 * Removes resources of agent classes that no longer exist, with everything that refers only to them
 * (CF-15).
 */
final class ObsoleteAgentRemover {
  private static final Set<String> CLASSES = Set.of("nagios", "upstart");
  private static final Set<String> COLLECTIVES = Set.of("group", "clone", "master");
  private static final Set<String> RESOURCES =
      Set.of("primitive", "group", "clone", "master", "bundle", "template");
  private static final Set<String> REFERENCES = Set.of("rsc", "with-rsc", "first", "then");

  private final Element configuration;
  private final Set<String> removedIds = new HashSet<>();
  private final Set<String> templates = new HashSet<>();

  ObsoleteAgentRemover(Element configuration) {
    this.configuration = configuration;
  }

  void remove() {
    Element resources = configuration.child("resources");
    if (resources == null) {
      return;
    }
    for (Element template : resources.children("template")) {
      if (CLASSES.contains(template.get("class", ""))) {
        templates.add(template.id());
      }
    }
    resources.removeChildren(this::isObsolete);
    if (removedIds.isEmpty()) {
      return;
    }
    // Tags come first, because constraints may refer to a tag that is removed.
    for (Element tag : configuration.childrenOf("tags", "tag")) {
      if (pruneReferences(tag, "obj_ref")) {
        removedIds.add(tag.id());
        tag.detach();
      }
    }
    Element constraints = configuration.child("constraints");
    if (constraints != null) {
      constraints.removeChildren(
          constraint ->
              namesRemovedResource(constraint) || pruneReferences(constraint, "resource_ref"));
    }
  }

  /** Returns whether a resource, or every one of its members, uses an obsolete class. */
  private boolean isObsolete(Element element) {
    boolean obsolete =
        switch (element.name()) {
          case "template" -> templates.contains(element.id());
          case "primitive" ->
              CLASSES.contains(element.get("class", ""))
                  || templates.contains(element.get("template"));
          case "bundle" -> element.child("rkt") != null;
          default -> COLLECTIVES.contains(element.name()) && pruneMembers(element);
        };
    if (obsolete) {
      element.findAll(ObsoleteAgentRemover::isResource).forEach(part -> removedIds.add(part.id()));
    }
    return obsolete;
  }

  /** Removes the obsolete members of a collective resource. Returns true if that empties it. */
  private boolean pruneMembers(Element collective) {
    boolean hadMembers = collective.children().stream().anyMatch(ObsoleteAgentRemover::isResource);
    collective.removeChildren(this::isObsolete);
    return hadMembers && collective.children().stream().noneMatch(ObsoleteAgentRemover::isResource);
  }

  private static boolean isResource(Element element) {
    return RESOURCES.contains(element.name());
  }

  private boolean namesRemovedResource(Element constraint) {
    return REFERENCES.stream()
        .filter(constraint::has)
        .map(constraint::get)
        .anyMatch(removedIds::contains);
  }

  /** Removes the references to removed resources. Returns true if that empties the element. */
  private boolean pruneReferences(Element element, String referenceTag) {
    boolean hadChildren = !element.children().isEmpty();
    element.removeChildren(
        child ->
            child.is(referenceTag)
                ? removedIds.contains(child.id())
                : child.is("resource_set") && pruneReferences(child, referenceTag));
    return hadChildren && element.children().isEmpty();
  }
}
