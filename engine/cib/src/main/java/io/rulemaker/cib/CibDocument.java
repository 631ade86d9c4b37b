package io.rulemaker.cib;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Looks up sections and {@code id-ref} targets in a CIB. Indexes are built lazily, because few
 * documents have references and the status section may be huge. Not thread-safe, and valid only
 * while the CIB is unchanged.
 */
public final class CibDocument {
  /** The maximum length of a reference chain; a longer chain is assumed to be a cycle. */
  private static final int MAX_REFERENCE_DEPTH = 16;

  /** The sections that {@link #section} finds at any depth of a CIB. */
  public static final Set<String> SECTIONS =
      Set.of("op_defaults", "rsc_defaults", "crm_config", "nodes", "tags", "status");

  /** The sections that every configuration must have. */
  public static final List<String> REQUIRED_SECTIONS =
      List.of("crm_config", "nodes", "resources", "constraints");

  /**
   * The tag of the operation history. The search for sections skips the history, which makes up
   * most of a large CIB.
   */
  private static final String HISTORY = "lrm";

  /** Whether a section has another one below it, which only an invalid CIB does. */
  private static final Derived<Boolean> NESTS_SECTION =
      Derived.ofChildren(
          new Derived<>(entry -> !entry.findAll(each -> SECTIONS.contains(each.name())).isEmpty()),
          found -> found.anyMatch(any -> any));

  private final Element cib;
  private Map<String, Element> sections;
  private Map<String, Element> templates;
  private Map<String, Map<String, Element>> byTagAndId;

  public CibDocument(Element cib) {
    this.cib = cib;
  }

  /** Returns a CIB that has no attributes, and only the required sections. */
  public static Element empty() {
    Element cib = new Element("cib");
    REQUIRED_SECTIONS.forEach(cib.getOrCreateChild("configuration")::getOrCreateChild);
    cib.getOrCreateChild("status");
    return cib;
  }

  /**
   * Returns one of the {@link #SECTIONS}, or null if it is missing or occurs more than once
   * (specification chapter 01 §1).
   */
  public Element section(String tag) {
    if (sections == null) {
      sections = new HashMap<>();
      findSections(cib, new HashSet<>());
    }
    return sections.get(tag);
  }

  private void findSections(Element element, Set<String> ambiguous) {
    for (Element child : element.children()) {
      if (SECTIONS.contains(child.name())) {
        if (ambiguous.contains(child.name())) {
          continue;
        }
        if (sections.remove(child.name()) != null) {
          ambiguous.add(child.name());
        } else {
          sections.put(child.name(), child);
        }
      }
      if (!child.is(HISTORY) && (!element.is("configuration") || NESTS_SECTION.of(child))) {
        findSections(child, ambiguous);
      }
    }
  }

  /** Returns the section {@code /cib/configuration/<tag>}, or null if there is none. */
  public Element configuration(String tag) {
    Element configuration = cib.child("configuration");
    return configuration == null ? null : configuration.child(tag);
  }

  /** Returns the entries named {@code tag} of a section of the configuration, if it exists. */
  public List<Element> configured(String section, String tag) {
    Element found = configuration(section);
    return found == null ? List.of() : found.children(tag);
  }

  /** Returns the first resource template with the given ID, or null if there is none. */
  public Element template(String id) {
    if (templates == null) {
      templates = new HashMap<>();
      configured("resources", "template").forEach(t -> templates.putIfAbsent(t.id(), t));
    }
    return templates.get(id);
  }

  /**
   * Returns the element itself or, if it has an {@code id-ref}, the unique element with the same
   * tag and that ID (CF-16). Returns null if there is no such element, or more than one. The status
   * section is not searched, because any node can choose the IDs in it. If an {@code nvpair} has
   * both a reference and a name, returns a detached copy of its target with that name.
   */
  public Element resolve(Element element) {
    Element current = element;
    for (int hop = 0; hop < MAX_REFERENCE_DEPTH; hop++) {
      String reference = current.get("id-ref");
      if (reference == null) {
        boolean renamed = current != element && element.is("nvpair") && element.has("name");
        return renamed ? current.copy().set("name", element.get("name")) : current;
      }
      if (byTagAndId == null) {
        byTagAndId = new HashMap<>();
        index(cib);
      }
      current = byTagAndId.getOrDefault(current.name(), Map.of()).get(reference);
      if (current == null) {
        return null;
      }
    }
    return null;
  }

  private void index(Element element) {
    String id = element.id();
    if (id != null) {
      Map<String, Element> ofTag =
          byTagAndId.computeIfAbsent(element.name(), tag -> new HashMap<>());
      ofTag.put(id, ofTag.containsKey(id) ? null : element);
    }
    for (Element child : element.children()) {
      if (!child.is("status")) {
        index(child);
      }
    }
  }
}
