package io.rulemaker.tools.cib;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A patch in the format of {@code crm_diff}. */
final class Patch {
  private static final Pattern STEP = Pattern.compile("/([^/\\[]+)(?:\\[@id='([^']*)'\\])?");

  private final Element diff;

  /** An element that is inserted after all deletions, when its position is meaningful. */
  private record Placement(Element parent, Element child, int position) {}

  Patch(Element diff) {
    if (!diff.is("diff") || !"2".equals(diff.get("format"))) {
      throw ExitStatus.UNIMPLEMENT_FEATURE.exception("Only patches in format 2 are supported");
    }
    this.diff = diff;
  }

  /** Fails unless the patch leads from the given version to a newer one, or names no versions. */
  void requireApplicableTo(CibVersion current, Comparator<CibVersion> order) {
    if (diff.child("version") == null) {
      return;
    }
    int age = order.compare(version("source"), current);
    if (age > 0) {
      throw Failure.PATCH_TOO_NEW.exception();
    }
    if (age < 0 || version("target").compareTo(version("source")) <= 0) {
      throw Failure.OUTDATED.exception();
    }
  }

  private CibVersion version(String end) {
    return CibVersion.of(diff.child("version").getOrCreateChild(end));
  }

  /** Changes a document in place. */
  void applyTo(Element document) {
    List<Placement> placements = new ArrayList<>();
    for (Element change : diff.children("change")) {
      String operation = change.get("operation", "");
      Element target = find(document, change);
      if (target == null && !operation.equals("delete")) {
        throw Failure.PATCH_MISMATCH.exception();
      }
      switch (operation) {
        case "delete" -> Optional.ofNullable(target).ifPresent(Element::detach);
        case "create" ->
            change
                .children()
                .forEach(
                    child -> placements.add(new Placement(target, child.copy(), position(change))));
        case "move" -> placements.add(new Placement(target.parent(), target, position(change)));
        case "modify" -> modify(target, change);
        default -> throw Failure.PATCH_MISMATCH.exception();
      }
    }
    place(placements);
  }

  /** Fails if the patch has a digest that differs from that of the patched document. */
  void requireDigestOf(Element document) {
    if (diff.has("digest") && !diff.get("digest").equals(Digests.versioned(document))) {
      throw Failure.PATCH_MISMATCH.exception();
    }
  }

  private static void place(List<Placement> placements) {
    if (placements.stream().anyMatch(placement -> placement.parent() == null)) {
      throw Failure.PATCH_MISMATCH.exception();
    }
    placements.forEach(placement -> placement.child().detach());
    placements.sort(Comparator.comparingInt(Placement::position));
    for (Placement placement : placements) {
      Element parent = placement.parent();
      placement.child().detach();
      parent.insert(Math.min(placement.position(), parent.children().size()), placement.child());
    }
  }

  private static void modify(Element target, Element change) {
    List<Element> results = change.childrenOf("change-result");
    if (results.isEmpty()) {
      throw Failure.PATCH_MISMATCH.exception();
    }
    target.copyWithoutChildren().forEachAttribute((name, value) -> target.set(name, null));
    results.get(0).forEachAttribute(target::set);
  }

  private static int position(Element change) {
    String text = change.get("position", "");
    return text.matches("\\d{1,8}") ? Integer.parseInt(text) : Integer.MAX_VALUE;
  }

  /** Returns the element that a change addresses, or null. */
  private static Element find(Element document, Element change) {
    String path = change.get("path", "");
    Matcher step = STEP.matcher(path);
    Element found = null;
    List<Element> candidates = List.of(document);
    for (int start = 0; start < path.length(); start = step.end()) {
      if (!step.region(start, path.length()).lookingAt()) {
        return null;
      }
      found = select(candidates, step.group(1), step.group(2), position(change));
      if (found == null) {
        return null;
      }
      candidates = found.children();
    }
    return found;
  }

  private static Element select(List<Element> candidates, String tag, String id, int position) {
    if (tag.equals("comment")) {
      boolean atPosition = position < candidates.size() && candidates.get(position).isComment();
      return atPosition
          ? candidates.get(position)
          : candidates.stream().filter(Element::isComment).findFirst().orElse(null);
    }
    return candidates.stream()
        .filter(element -> element.is(tag) && (id == null || id.equals(element.id())))
        .findFirst()
        .orElse(null);
  }

  /** Returns the changes in the form that {@code crm_shadow --diff} prints. */
  String describe() {
    StringBuilder text = new StringBuilder();
    if (version("source").equals(version("target"))) {
      text.append("  : Local-only Change: %s\n".formatted(version("source")));
    } else {
      text.append(
          "Diff: --- %s 2\nDiff: +++ %s (null)\n".formatted(version("source"), version("target")));
    }
    for (Element change : diff.children("change")) {
      String path = change.get("path");
      text.append(
          switch (change.get("operation")) {
            case "create" -> describeCreation(path, change.children().get(0));
            case "move" -> "+~ %s moved to offset %s\n".formatted(path, position(change));
            case "modify" ->
                describeAttributes("+  " + path, change, "set")
                    + describeAttributes("-- " + path, change, "unset");
            default ->
                "-- " + path + (change.has("position") ? " (" + position(change) + ")" : "") + "\n";
          });
    }
    return text.toString();
  }

  private static String describeCreation(String path, Element created) {
    String text = "++ " + path + ":  " + CibXml.text(created.copyWithoutChildren());
    String indent = "++" + " ".repeat(path.length() + 4);
    return text
        + CibXml.text(created)
            .lines()
            .skip(1)
            .map(line -> indent + line + "\n")
            .collect(Collectors.joining());
  }

  private static String describeAttributes(String prefix, Element change, String operation) {
    String list =
        change.childrenOf("change-list").stream()
            .filter(attribute -> operation.equals(attribute.get("operation")))
            .map(
                attribute ->
                    "@"
                        + attribute.get("name")
                        + (attribute.has("value") ? "=" + attribute.get("value") : ""))
            .collect(Collectors.joining(", "));
    return list.isEmpty() ? "" : prefix + ":  " + list + "\n";
  }
}
