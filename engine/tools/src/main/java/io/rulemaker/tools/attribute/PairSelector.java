package io.rulemaker.tools.attribute;

import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.OptionAliases;
import io.rulemaker.cib.value.Increment;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Selects name-value pairs in a CIB. A null set ID, pair ID or name matches every pair.
 *
 * @param node null if the section does not need one
 */
record PairSelector(
    Section section, KnownNode node, boolean utilization, String setId, String id, String name) {
  private static final Pattern XML_ID = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}._-]*");

  PairSelector named(String other) {
    return new PairSelector(section, node, utilization, setId, id, other);
  }

  /**
   * Returns the matching pairs or, if there are none, those that have the other name of a cluster
   * option. Adds their owner to the CIB if it is missing.
   */
  List<Element> find(Element cib) {
    List<Element> exact = findExact(cib);
    if (!exact.isEmpty() || section != Section.CRM_CONFIG || name == null) {
      return exact;
    }
    return named(null).findExact(cib).stream()
        .filter(
            pair -> OptionAliases.nameOf(pair.get("name", "")).equals(OptionAliases.nameOf(name)))
        .toList();
  }

  private List<Element> findExact(Element cib) {
    return section.owner(cib, node).stream()
        .flatMap(owner -> owner.children(setTag()).stream())
        .filter(set -> setId == null || setId.equals(set.id()))
        .flatMap(set -> set.children("nvpair").stream())
        .filter(pair -> id == null || id.equals(pair.id()))
        .filter(pair -> name == null || name.equals(pair.get("name")))
        .toList();
  }

  /** Sets the value of the first matching pair, or adds a pair. Returns the pair. */
  Element set(Element cib, String value) {
    Element pair = find(cib).stream().findFirst().orElseGet(() -> create(cib));
    return pair.set("name", name).set("value", Increment.apply(pair.get("value"), value));
  }

  /** Returns the ID of the set to which a new pair is added. */
  String newSetId() {
    return setId != null ? setId : section.defaultSetId(node) + (utilization ? "-utilization" : "");
  }

  private Element create(Element cib) {
    String set = newSetId();
    Element owner =
        section
            .owner(cib, node)
            .orElseThrow(() -> ExitStatus.NOSUCH.exception(AttributeCommand.NO_SUCH_OBJECT));
    String replaced = PacemakerRelease.isVersion3() ? "[^\\p{L}\\p{N}._-]" : "[:#]";
    String pairId = id != null ? id : (set + "-" + name).replaceAll(replaced, ".");
    return owner.getOrCreateChild(setTag(), set).getOrCreateChild("nvpair", pairId);
  }

  /** Fails unless a pair and its set have valid and unique IDs. */
  static void requireValidIds(Element cib, Element pair) {
    for (String id : List.of(pair.parent().id(), pair.id())) {
      if (!XML_ID.matcher(id).matches()
          || cib.findAll(each -> id.equals(each.id()) && !each.is("node")).size() > 1) {
        throw ExitStatus.CONFIG.exception("'%s' is not a valid and unused XML ID", id);
      }
    }
  }

  private String setTag() {
    return utilization ? "utilization" : section.setTag;
  }
}
