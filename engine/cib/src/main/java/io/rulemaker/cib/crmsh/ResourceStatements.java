package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.ResourceReader.Collective;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.List;

/** Adds resources to a configuration. */
record ResourceStatements(Sections sections, StatementCursor words) {

  void execute(String verb) throws EditException {
    String id = words.next("the id");
    switch (verb) {
      case "primitive" -> primitive("primitive", id);
      case "rsc_template" -> primitive("template", id);
      case "monitor" -> monitor(id);
      default -> collective(verb, id);
    }
  }

  private void primitive(String tag, String id) throws EditException {
    Element replaced = sections.replaced(words, id, tag);
    sections.put(reader(replaced).primitive(tag, id, sections.providers()), replaced);
  }

  private ResourceReader reader(Element replaced) {
    return new ResourceReader(words, new UniqueIdGenerator(sections.configuration(), replaced));
  }

  private void monitor(String name) throws EditException {
    String[] parts = name.split(":", 2);
    Element resource = sections.tree().resource(parts[0]);
    if (!resource.is("primitive")) {
      throw words.error(
          "'" + resource.id() + "' is not a primitive; only primitives have operations");
    }
    Element op = reader(null).monitor(resource.id(), parts.length > 1 ? parts[1] : null);
    resource.getOrCreateChild("operations").add(op);
  }

  private void collective(String verb, String id) throws EditException {
    boolean promotable = verb.equals("ms") || verb.equals("master");
    String tag = promotable ? "clone" : verb;
    Element replaced =
        tag.equals("clone")
            ? sections.replaced(words, id, "clone", "master")
            : sections.replaced(words, id, tag);
    ResourceReader reader = reader(replaced);
    Collective read =
        switch (verb) {
          case "group" -> reader.group(id);
          case "bundle" -> reader.bundle(id);
          default -> reader.clone(id, promotable);
        };
    words.end();
    List<Element> members = new ArrayList<>();
    for (String member : read.members()) {
      members.add(member(id, member, replaced));
    }
    if (!isUnchanged(replaced, read.element(), members)) {
      assemble(read.element(), members, replaced);
    }
  }

  private Element member(String owner, String id, Element replaced) throws EditException {
    Element member = sections.tree().findResource(id);
    if (member == null) {
      throw words.error(
          EditException.Kind.NOT_FOUND,
          "'" + id + "' is listed in '" + owner + "' but is not configured; define it");
    }
    Element parent = member.parent();
    if (parent != replaced && ConfigurationTree.isResource(parent)) {
      throw words.error(
          "'%1$s' already belongs to '%2$s'; run 'delete %2$s' first".formatted(id, parent.id()));
    }
    return member;
  }

  /** Returns whether the existing group, clone or bundle already matches the new definition. */
  private static boolean isUnchanged(Element existing, Element fresh, List<Element> members) {
    if (existing == null) {
      return false;
    }
    Element wanted = fresh.copy();
    members.forEach(member -> wanted.add(member.copy()));
    return SemanticComparison.same(wanted, existing);
  }

  private void assemble(Element fresh, List<Element> members, Element replaced) {
    Element parent =
        replaced == null
            ? sections.configuration().getOrCreateChild("resources")
            : replaced.parent();
    int position =
        replaced == null ? parent.children().size() : parent.children().indexOf(replaced);
    if (replaced != null) {
      List<Element> removed = new ArrayList<>(replaced.children());
      removed.removeIf(child -> !ConfigurationTree.isResource(child) || members.contains(child));
      removed.forEach(ConfigurationTree::makeStandalone);
      replaced.detach();
    }
    for (Element member : members) {
      if (member.parent() == parent && parent.children().indexOf(member) < position) {
        position--;
      }
      boolean isNew = member.parent() != replaced;
      member.detach();
      fresh.add(member);
      if (isNew && fresh.is("clone")) {
        renameInConstraints(member.id(), fresh.id());
      }
    }
    parent.insert(position, fresh);
  }

  /** Redirects the constraints of a resource to its new clone. */
  private void renameInConstraints(String from, String to) {
    for (Element constraint : sections.configuration().childrenOf("constraints")) {
      constraint.walk(
          part -> ConfigurationTree.referencesTo(from, part).forEach(name -> part.set(name, to)));
    }
  }
}
