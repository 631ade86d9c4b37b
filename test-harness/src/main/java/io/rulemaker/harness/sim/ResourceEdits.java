package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.simulator.RandomChoices;
import java.util.List;

/**
 * Changes the structure of a service in a copy of the configuration, as an operator does in an
 * editor. Every resource can still run afterwards.
 */
final class ResourceEdits {
  private static final String META = "meta_attributes";
  private static final String UNIQUE = "globally-unique";
  private static final List<String> DEPENDENCY_ENDS = List.of("rsc", "with-rsc", "first", "then");

  private final RandomChoices random;
  private final ConfigurationEdit edit;
  private final Element resources;
  private final Element primitive;

  /** The kinds of edits. */
  enum Kind {
    /** Moves a primitive into or out of a group. */
    REGROUP,
    /**
     * Clones or unclones a primitive, or changes whether its clone is globally unique or
     * promotable.
     */
    RECLONE
  }

  private ResourceEdits(Targets targets) {
    this.random = targets.random();
    this.edit = new ConfigurationEdit(targets.cib());
    this.resources = edit.result().getOrCreateChild("resources");
    this.primitive = edit.tree().findResource(targets.service());
  }

  /**
   * Returns the edited configuration. In half of the edits, the service also moves, and some change
   * its agent.
   */
  static Element apply(Kind kind, Targets targets) throws EditException {
    ResourceEdits edits = new ResourceEdits(targets);
    edits.edit.tree().resource(targets.service()); // Fails if the service was deleted.
    switch (kind) {
      case REGROUP -> edits.regroup();
      case RECLONE -> edits.reclone();
    }
    if (edits.random.percent(30)) {
      edits.primitive.set("type", "Type" + targets.number());
    }
    String node = targets.anyNode();
    if (targets.coin() && RunQueries.hasNode(targets.cib(), node)) {
      Element parent = edits.primitive.parent();
      edits.edit.move(parent == edits.resources ? targets.service() : parent.id(), node);
    }
    return edits.edit.result();
  }

  static boolean isPromotable(Element clone) {
    return "true".equals(NameValueBlocks.get(clone, META, "promotable"));
  }

  private void regroup() throws EditException {
    Element parent = primitive.parent();
    if (parent == resources) {
      List<Element> groups = resources.children("group");
      moveInto(groups.isEmpty() || random.percent(30) ? add("group") : random.pick(groups));
    } else if (parent.children("primitive").size() == 1 || random.percent(30)) {
      edit.delete(parent.id());
    } else {
      moveInto(resources);
    }
  }

  private void reclone() throws EditException {
    Element parent = primitive.parent();
    if (!parent.is("clone")) {
      if (parent != resources && parent.children("primitive").size() == 1) {
        edit.delete(parent.id());
      }
      Element clone = add("clone");
      moveInto(clone);
      edit.meta(clone.id(), UNIQUE, Boolean.toString(random.percent(60)));
      edit.meta(clone.id(), "clone-max", random.pick(List.of("1", "1", "2")));
    } else if (isPromotable(parent) || random.percent(40)) {
      edit.delete(parent.id());
    } else {
      boolean unique = "true".equals(NameValueBlocks.get(parent, META, UNIQUE));
      edit.meta(parent.id(), UNIQUE, Boolean.toString(!unique));
      if (random.percent(40)) {
        makePromotable(parent);
      }
    }
  }

  /** A promotable clone needs another agent, and a monitor for the promoted role. */
  private void makePromotable(Element clone) throws EditException {
    edit.meta(clone.id(), "promotable", "true");
    Element operations =
        primitive.set("type", "Stateful" + random.between(1, 1_000)).getOrCreateChild("operations");
    if (operations.child("op", "role", "Promoted") == null) {
      operations
          .add("op", edit.tree().unusedId(primitive.id() + "-promoted"))
          .set("name", "monitor")
          .set("interval", "11s")
          .set("role", "Promoted");
    }
  }

  private Element add(String tag) {
    return resources.add(tag, edit.tree().unusedId(primitive.id() + "-" + tag));
  }

  /** Also deletes the primitive's dependencies, which could contradict those of its new parent. */
  private void moveInto(Element parent) {
    edit.result()
        .getOrCreateChild("constraints")
        .removeChildren(
            constraint ->
                !constraint.is("rsc_location")
                    && DEPENDENCY_ENDS.stream()
                        .anyMatch(end -> primitive.id().equals(constraint.get(end))));
    primitive.detach();
    parent.add(primitive);
  }
}
