package io.rulemaker.cib.edit;

import io.rulemaker.cib.Derived;
import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Two versions of a {@code configuration}, without the resources that are the same in both. A check
 * that looks at one resource at a time can read these excerpts instead of the whole.
 *
 * @param hasSharedValues whether a reference or a rule can use the parameters of a resource
 */
@NullMarked
public record ChangedResources(Element before, Element after, boolean hasSharedValues) {
  private static final Derived<Boolean> SHARES_VALUES =
      Derived.fromEntries(
          entry -> !entry.findAll(ChangedResources::refersToValue).isEmpty(),
          found -> found.anyMatch(any -> any));

  /** Returns the excerpts. They are complete if resources were added, removed or reordered. */
  public static ChangedResources of(Element before, Element after) {
    var excerpts = new ChangedResources(before.copy(), after.copy(), sharesValues(after));
    List<Element> olds = excerpts.before.childrenOf("resources");
    List<Element> news = excerpts.after.childrenOf("resources");
    if (excerpts.hasSharedValues || olds.isEmpty() || olds.size() != news.size()) {
      return excerpts;
    }
    Set<Element> changed = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int i = 0; i < olds.size(); i++) {
      if (olds.get(i).is("template") || !olds.get(i).contentEquals(news.get(i))) {
        changed.addAll(List.of(olds.get(i), news.get(i)));
      }
    }
    excerpts.before.child("resources").removeChildren(each -> !changed.contains(each));
    excerpts.after.child("resources").removeChildren(each -> !changed.contains(each));
    return excerpts;
  }

  /** Returns whether a reference or a rule can use the parameters of a resource. */
  public static boolean sharesValues(Element configuration) {
    return SHARES_VALUES.of(configuration);
  }

  private static boolean refersToValue(Element element) {
    return "param".equalsIgnoreCase(element.get("value-source"))
        || (element.has("id-ref")
            && (element.is("nvpair") || element.name().endsWith("_attributes")));
  }

  /** Returns whether only the parameters of {@link #isOrdinary ordinary} primitives differ. */
  public boolean onlyParametersDiffer() {
    return !hasSharedValues && withoutParameters(before).contentEquals(withoutParameters(after));
  }

  /** Returns the primitives in the new excerpt. */
  public List<Element> primitives() {
    List<Element> primitives = new ArrayList<>();
    after.childrenOf("resources").forEach(top -> primitives.addAll(top.descendants("primitive")));
    return primitives;
  }

  private static Element withoutParameters(Element configuration) {
    Element copy = configuration.copy();
    for (Element top : copy.childrenOf("resources")) {
      top.descendants("primitive").stream()
          .filter(ChangedResources::isOrdinary)
          .forEach(primitive -> primitive.removeChildren(ChangedResources::isPlainParameters));
    }
    return copy;
  }

  /** Returns whether a primitive is neither a fence device nor the connection to a node. */
  public static boolean isOrdinary(Element primitive) {
    return !primitive.has("template")
        && !"stonith".equalsIgnoreCase(primitive.get("class"))
        && !"remote".equalsIgnoreCase(primitive.get("type"));
  }

  /** Returns whether an element is a set of parameters that has no rule. */
  public static boolean isPlainParameters(Element set) {
    return set.is("instance_attributes")
        && set.children().stream().allMatch(pair -> pair.is("nvpair") && pair.size() == 1);
  }

  /** Returns a copy of a CIB that has the given excerpt, without constraints, and no status. */
  public static Element asCib(Element cib, Element excerpt) {
    Element small = cib.copyWithoutChildren();
    small
        .add(excerpt.copy())
        .children("constraints")
        .forEach(all -> all.removeChildren(any -> true));
    small.add(new Element("status"));
    return small;
  }
}
