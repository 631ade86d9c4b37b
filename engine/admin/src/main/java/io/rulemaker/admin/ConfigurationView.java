package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import com.fasterxml.jackson.annotation.JsonValue;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.ElementJson;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.crmsh.CrmshPrinter;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Selected parts of a configuration.
 *
 * @param cib the CIB without its status
 * @param selectors object IDs, node names, statement types such as {@code primitive}, or {@code
 *     related:NAME}; empty for the whole configuration
 */
public record ConfigurationView(Element cib, List<String> selectors) {
  private static final String OBSCURE = "obscure:";
  private static final String RELATED = "related:";

  /**
   * Creates a view from command arguments. The argument {@code obscure:GLOB} masks each value whose
   * name matches the glob; all other arguments are selectors.
   */
  static ConfigurationView of(Element cib, List<String> words) {
    Element copy = cib.copy();
    copy.removeChildren(child -> child.is("status"));
    List<String> selectors = new ArrayList<>();
    for (String word : words) {
      if (word.startsWith(OBSCURE)) {
        mask(copy, word.substring(OBSCURE.length()));
      } else {
        selectors.add(word);
      }
    }
    return new ConfigurationView(copy, selectors);
  }

  private static void mask(Element cib, String glob) {
    Pattern names = Pattern.compile(Pattern.quote(glob).replace("*", "\\E.*\\Q"));
    cib.walk(
        element -> {
          if (element.is("nvpair") && names.matcher(element.get("name", "")).matches()) {
            element.set("value", "******");
          }
        });
  }

  /** Returns the selected crmsh statements; continuation lines begin with a tab. */
  public List<String> statements() {
    CrmshPrinter printer = new CrmshPrinter(Cibs.configuration(cib));
    if (selectors.isEmpty()) {
      return List.of(printer.all().stripTrailing().split("\\n(?!\\s)"));
    }
    List<String> selected = new ArrayList<>();
    for (String selector : selectors) {
      Predicate<String> filter = filter(selector);
      if (filter == null) {
        find(selector);
        selected.add(printer.one(selector).stripTrailing());
      } else {
        new ConfigurationView(cib, List.of())
            .statements().stream().filter(filter).forEach(selected::add);
      }
    }
    return selected;
  }

  /** Returns the selected elements. Fails unless every selector is an object ID or node name. */
  public List<Element> elements() {
    if (selectsStatements()) {
      throw INVALID_ARGUMENT.exception("Cannot select %s as XML: specify object IDs.", selectors);
    }
    return selectors.isEmpty() ? List.of(cib) : selectors.stream().map(this::find).toList();
  }

  @JsonValue
  Object document() {
    if (selectsStatements()) {
      return Map.of("statements", statements());
    }
    List<ElementJson> elements = elements().stream().map(ElementJson::new).toList();
    return elements.size() == 1 ? elements.get(0) : elements;
  }

  private boolean selectsStatements() {
    return selectors.stream().anyMatch(selector -> filter(selector) != null);
  }

  /**
   * Returns a filter for the statements that a selector matches, or null if the selector is an
   * object ID or node name.
   */
  private static Predicate<String> filter(String selector) {
    String verb = selector.replaceFirst("^type:", "");
    if (CrmshLoader.VERBS.contains(verb)) {
      return statement -> statement.startsWith(verb + " ");
    }
    if (!selector.startsWith(RELATED)) {
      return null;
    }
    String name = Pattern.quote(selector.substring(RELATED.length()));
    return Pattern.compile("[\\s:]" + name + "(?![\\w.-])").asPredicate();
  }

  /** Returns the element with the given ID or, if there is none, the node with that name. */
  public Element find(String id) {
    ConfigurationTree tree = new ConfigurationEdit(cib).tree();
    Element element = tree.find(id);
    try {
      return element != null ? element : tree.node(id);
    } catch (EditException e) {
      throw NOT_FOUND.exception(e, "Object '%s' not found. See 'rulemaker configure show'.", id);
    }
  }
}
