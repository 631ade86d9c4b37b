package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Applies a patch in the format that {@code crm_diff} writes ({@code <diff format="2">}). A patch
 * creates, deletes, moves or modifies elements, each addressed by a path.
 */
public final class XmlPatch {
  private static final Pattern STEP =
      Pattern.compile("/([^/\\[]+)(?:\\[(?:@id=['\"]([^'\"]*)['\"]|([1-9]\\d{0,7}))\\])?");
  private static final String MISMATCH = "; the patch was created from a different configuration";

  private final Element patch;

  /**
   * An element whose insertion is deferred until after all deletions, so that its position is
   * correct.
   */
  private record Placement(Element parent, Element child, int position) {}

  /** Creates a patch from a {@code <diff>} element. */
  public XmlPatch(Element patch) throws EditException {
    if (!patch.is("diff") || !"2".equals(patch.get("format"))) {
      throw new EditException(
          "invalid patch: expected <diff format=\"2\">, as written by crm_diff");
    }
    this.patch = patch;
  }

  /** Applies all changes to a document, in place. The caller must validate the result. */
  public void applyToDocument(Element root) throws EditException {
    List<Placement> placements = new ArrayList<>();
    for (Element change : patch.children("change")) {
      String path = change.get("path", "");
      String operation = change.get("operation", "");
      Element target = find(root, path, position(change));
      if (target == null && !operation.equals("delete")) {
        throw EditException.notFound("path '" + path + "' not found" + MISMATCH);
      }
      if (target == root && (operation.equals("move") || operation.equals("delete"))) {
        throw new EditException(
            "invalid patch: cannot " + operation + " the " + root.name() + " itself");
      }
      switch (operation) {
        case "delete" -> Optional.ofNullable(target).ifPresent(Element::detach);
        case "create" -> placements.add(new Placement(target, created(change), position(change)));
        case "move" -> placements.add(new Placement(target.parent(), target, position(change)));
        case "modify" -> modify(target, change);
        default ->
            throw new EditException(
                "invalid patch: unknown operation '" + operation + "' at '" + path + "'");
      }
    }
    place(placements);
  }

  private static Element created(Element change) throws EditException {
    String path = change.get("path");
    if (change.children().size() != 1) {
      throw new EditException(
          "invalid patch: the create operation at '" + path + "' must contain one element");
    }
    return change.children().get(0).copy();
  }

  private static void place(List<Placement> placements) {
    placements.forEach(placement -> placement.child().detach());
    placements.sort(Comparator.comparingInt(Placement::position));
    for (Placement placement : placements) {
      Element parent = placement.parent();
      placement.child().detach();
      parent.insert(Math.min(placement.position(), parent.children().size()), placement.child());
    }
  }

  private static int position(Element change) {
    String text = change.get("position", "");
    return text.matches("\\d{1,8}") ? Integer.parseInt(text) : Integer.MAX_VALUE;
  }

  /** Prefers the recorded result, which also determines the order of the attributes. */
  private static void modify(Element target, Element change) throws EditException {
    List<Element> results = change.childrenOf("change-result");
    if (results.isEmpty()) {
      for (Element attribute : change.childrenOf("change-list", "change-attr")) {
        if (!attribute.get("name", "").matches("[A-Za-z_][\\w.:-]*")) {
          throw new EditException(
              "invalid patch: each change-attr requires a valid attribute name");
        }
        boolean unset = "unset".equals(attribute.get("operation"));
        target.set(attribute.get("name"), unset ? null : attribute.get("value"));
      }
    } else {
      target.copyWithoutChildren().forEachAttribute((name, value) -> target.set(name, null));
      results.get(0).forEachAttribute(target::set);
    }
  }

  /** Returns the element at a path, or null. The position distinguishes comments. */
  private static Element find(Element root, String path, int position) {
    Matcher step = STEP.matcher(path);
    Element found = null;
    for (int start = 0; start < path.length(); start = step.end()) {
      if (!step.region(start, path.length()).lookingAt()) {
        return null;
      }
      found = select(found == null ? List.of(root) : found.children(), step, position);
      if (found == null) {
        return null;
      }
    }
    return found;
  }

  private static Element select(List<Element> candidates, Matcher step, int position) {
    if (step.group(1).equals("comment")) {
      boolean atPosition = position < candidates.size() && candidates.get(position).isComment();
      return atPosition
          ? candidates.get(position)
          : candidates.stream().filter(Element::isComment).findFirst().orElse(null);
    }
    return candidates.stream()
        .filter(
            each ->
                each.is(step.group(1))
                    && (step.group(2) == null || step.group(2).equals(each.id())))
        .skip(step.group(3) == null ? 0 : Integer.parseInt(step.group(3)) - 1)
        .findFirst()
        .orElse(null);
  }
}
