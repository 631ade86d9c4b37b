package io.rulemaker.cib;

import java.util.HashSet;
import java.util.Set;

/**
 * Removes resources whose agent class is no longer supported, and the tags and constraints that
 * would be left without a resource (CF-15).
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
    // Prune tags first, because a constraint may refer to a tag that becomes empty.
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

  /**
   * Removes the obsolete members of a group or clone. Returns true if its last member was removed.
   */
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

  /**
   * Removes an element's references to removed resources. Returns true if the element becomes
   * empty.
   */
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
