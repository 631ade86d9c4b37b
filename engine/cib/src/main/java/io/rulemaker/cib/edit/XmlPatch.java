package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Applies a patch in the format that {@code crm_diff} writes ({@code <diff format="2">}). A patch
 * creates, deletes, moves or modifies elements, each addressed by a path. Changes outside the
 * configuration section are ignored.
 */
public final class XmlPatch {
  private static final Pattern STEP =
      Pattern.compile("([\\w-]+)(?:\\[(?:@id=['\"]([^'\"]*)['\"]|(\\d{1,9}))\\])?");
  private static final String CONFIGURATION = "/cib/configuration";

  private final Element patch;

  /** Creates a patch from a {@code <diff>} element. */
  public XmlPatch(Element patch) throws EditException {
    if (!patch.is("diff") || !"2".equals(patch.get("format"))) {
      throw new EditException(
          "invalid patch: expected <diff format=\"2\">, as written by crm_diff");
    }
    this.patch = patch;
  }

  /**
   * Returns the CIB version that the patch was created from, as {@code A.E} ({@code admin_epoch}
   * and {@code epoch}), or null if unknown.
   */
  public String source() {
    Element version = patch.child("version");
    Element source = version == null ? null : version.child("source");
    return source == null ? null : source.get("admin_epoch", "0") + "." + source.get("epoch", "0");
  }

  /** Applies all changes to a {@code <configuration>} element, in place. */
  public void apply(Element configuration) throws EditException {
    for (Element change : patch.children("change")) {
      String path = change.get("path", "");
      if (path.equals(CONFIGURATION) || path.startsWith(CONFIGURATION + "/")) {
        apply(change, path, find(configuration, path));
      }
    }
  }

  private static void apply(Element change, String path, Element target) throws EditException {
    String operation = change.get("operation", "");
    if (path.equals(CONFIGURATION) && (operation.equals("move") || operation.equals("delete"))) {
      throw new EditException("invalid patch: cannot " + operation + " the configuration itself");
    }
    switch (operation) {
      case "create" -> create(change, path, target);
      case "delete" -> target.detach();
      case "move" -> {
        Element parent = target.parent();
        target.detach();
        parent.insert(position(change, parent), target);
      }
      case "modify" -> modify(change, target);
      default ->
          throw new EditException(
              "invalid patch: unknown operation '" + operation + "' at '" + path + "'");
    }
  }

  private static void create(Element change, String path, Element parent) throws EditException {
    if (change.children().size() != 1) {
      throw new EditException(
          "invalid patch: the create operation at '" + path + "' must contain one element");
    }
    Element created = change.children().get(0).copy();
    if (parent.child(created.name(), "id", created.id()) != null) {
      throw EditException.exists(
          "%s already exists at '%s'; the patch was created from a different configuration"
              .formatted(created, path));
    }
    parent.insert(position(change, parent), created);
  }

  private static int position(Element change, Element parent) {
    String text = change.get("position", "");
    int last = parent.children().size();
    return text.matches("\\d{1,8}") ? Math.min(Integer.parseInt(text), last) : last;
  }

  private static void modify(Element change, Element target) throws EditException {
    for (Element attribute : change.childrenOf("change-list", "change-attr")) {
      if (!attribute.get("name", "").matches("[A-Za-z_][\\w.:-]*")) {
        throw new EditException("invalid patch: each change-attr requires a valid attribute name");
      }
      boolean unset = "unset".equals(attribute.get("operation"));
      target.set(attribute.get("name"), unset ? null : attribute.get("value"));
    }
  }

  private static Element find(Element configuration, String path) throws EditException {
    Element current = configuration;
    String rest = path.substring(CONFIGURATION.length());
    while (!rest.isEmpty()) {
      Matcher step = STEP.matcher(rest).region(1, rest.length());
      Element next = step.lookingAt() ? child(current, step) : null;
      if (next == null) {
        throw EditException.notFound(
            "path '" + path + "' not found; the patch was created from a different configuration");
      }
      current = next;
      rest = rest.substring(step.end());
    }
    return current;
  }

  private static Element child(Element parent, Matcher step) {
    if (step.group(2) != null) {
      return parent.child(step.group(1), "id", step.group(2));
    }
    List<Element> candidates = parent.children(step.group(1));
    int number = step.group(3) == null ? 1 : Integer.parseInt(step.group(3));
    return number >= 1 && number <= candidates.size() ? candidates.get(number - 1) : null;
  }
}
