package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.ResourceReader.Collective;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.List;

/** Adds resources to a configuration. */
final class ResourceStatements {
  private static final List<String> REFERENCES = List.of("rsc", "with-rsc", "first", "then");

  private final Sections sections;
  private final StatementCursor words;

  ResourceStatements(Sections sections, StatementCursor words) {
    this.sections = sections;
    this.words = words;
  }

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
    sections.put(reader(replaced).primitive(tag, id), replaced);
  }

  private ResourceReader reader(Element replaced) {
    return new ResourceReader(words, new UniqueIdGenerator(sections.configuration(), replaced));
  }

  private void monitor(String name) throws EditException {
    int colon = name.indexOf(':');
    Element resource = sections.tree().resource(colon < 0 ? name : name.substring(0, colon));
    if (!resource.is("primitive")) {
      throw words.error(
          "[" + resource.id() + "] is not a primitive; only primitives have operations");
    }
    Element op = reader(null).monitor(resource.id(), colon < 0 ? null : name.substring(colon + 1));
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
    if (!isSo(replaced, read.element(), members)) {
      assemble(read.element(), members, replaced);
    }
  }

  private Element member(String owner, String id, Element replaced) throws EditException {
    Element member = sections.tree().findResource(id);
    if (member == null) {
      throw words.error(
          EditException.Kind.NO_SUCH_THING,
          "[" + id + "] is listed in [" + owner + "] but is not configured; define it");
    }
    Element parent = member.parent();
    if (parent != replaced && ConfigurationTree.isResource(parent)) {
      throw words.error(
          "["
              + id
              + "] already belongs to ["
              + parent.id()
              + "]; run 'delete "
              + parent.id()
              + "' first");
    }
    return member;
  }

  /** Returns whether the existing collective already matches the new definition. */
  private static boolean isSo(Element existing, Element fresh, List<Element> members) {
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
      List<Element> leaving = new ArrayList<>(replaced.children());
      leaving.removeIf(child -> !ConfigurationTree.isResource(child) || members.contains(child));
      replaced.detach();
      // A removed member becomes a standalone resource, inserted after the collective.
      for (Element left : leaving) {
        left.detach();
        parent.insert(position, left);
      }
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

  /** Makes the constraints of a resource apply to its new clone. */
  private void renameInConstraints(String from, String to) {
    Element constraints = sections.configuration().child("constraints");
    if (constraints == null) {
      return;
    }
    constraints.walk(
        element -> {
          for (String reference : REFERENCES) {
            if (from.equals(element.get(reference))) {
              element.set(reference, to);
            }
          }
          if (element.is("resource_ref") && from.equals(element.id())) {
            element.set("id", to);
          }
        });
  }
}
