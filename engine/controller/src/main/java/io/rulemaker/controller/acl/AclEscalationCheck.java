package io.rulemaker.controller.acl;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.cib.value.SecretReference;
import io.rulemaker.controller.acl.AclPermission.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects privilege escalation through elements that a user is allowed to write. A change escalates
 * if it modifies, enables or disables the ACLs, configures an integration, requests fencing or
 * shutdown, or refers to a secret or a hidden element and could thereby reveal its content.
 */
final class AclEscalationCheck {
  /** Options and attributes that are equivalent to commands that restricted users may not run. */
  static final Set<String> COMMANDS = Set.of("enable-acl", "terminate", "shutdown");

  private final Element before;
  private final Element after;
  private final Map<Element, Kind> granted;
  private final ElementMatcher siblings = new ElementMatcher();

  /**
   * Whether the user can read all elements that a key denotes. A key identifies either the target
   * of an {@code id-ref} or the nvpairs with a given name.
   */
  private final Map<String, Boolean> visibility = new HashMap<>();

  /** Creates a check; {@code granted} holds the permissions in the changed CIB. */
  AclEscalationCheck(Element before, Element after, Map<Element, Kind> granted) {
    this.before = before;
    this.after = after;
    this.granted = granted;
  }

  /** Returns the path of the first element that would escalate the user's privileges, or null. */
  @Nullable String findEscalation() {
    if (!same(
        before.childrenOf("configuration", "acls"), after.childrenOf("configuration", "acls"))) {
      return "/cib/configuration/acls";
    }
    // The cluster keeps its integrations if a configuration omits the section.
    int count = after.childrenOf("configuration", Integration.SECTION).size();
    if ((count > 0 && !same(integrations(before), integrations(after)))
        || (count > 1
            && !same(
                before.childrenOf("configuration", Integration.SECTION),
                after.childrenOf("configuration", Integration.SECTION)))) {
      return "/cib/configuration/" + Integration.SECTION;
    }
    List<String> commands = commands(after);
    if (!commands(before).equals(commands)) {
      return commands.isEmpty()
          ? "/cib/configuration/crm_config"
          : commands.get(commands.size() - 1).lines().findFirst().orElseThrow();
    }
    Optional<Element> ambiguous = newMisplacedSection().or(this::newlyAmbiguousTarget);
    if (ambiguous.isPresent()) {
      return AclChanges.path(ambiguous.get());
    }
    return after.findAll(AclEscalationCheck::hasReference).stream()
        .filter(element -> !existedUnchanged(element) && !canReadReferences(element))
        .findFirst()
        .map(AclChanges::path)
        .orElse(null);
  }

  private static List<Element> integrations(Element cib) {
    return cib.child("configuration").childrenOf(Integration.SECTION);
  }

  /**
   * Describes the attribute sets that contain a setting named in {@code COMMANDS}, directly or by
   * reference. Each description has the path of the set on its first line, followed by its node,
   * its score, its rules and those settings.
   */
  private static List<String> commands(Element cib) {
    CibDocument document = new CibDocument(cib);
    List<String> found = new ArrayList<>();
    for (Element element : optionsAndNodes(cib)) {
      Element set = document.resolve(element);
      if (set != null && set.children("nvpair").stream().anyMatch(it -> isCommand(it, document))) {
        StringBuilder text = new StringBuilder(AclChanges.path(element)).append('\n');
        text.append(element.parent().get("uname", ""));
        text.append(CibWriter.write(set.copyWithoutChildren()));
        set.children().stream()
            .filter(child -> !child.is("nvpair") || isCommand(child, document))
            .map(child -> Objects.requireNonNullElse(document.resolve(child), child))
            .forEach(child -> text.append(CibWriter.write(child)));
        found.add(text.toString());
      }
    }
    return found;
  }

  private static List<Element> optionsAndNodes(Element cib) {
    return configured(cib).stream()
        .filter(section -> section.is("crm_config") || section.is("nodes"))
        .filter(section -> !isMisplacedSection(section))
        .flatMap(section -> section.findAll(element -> true).stream())
        .toList();
  }

  /**
   * Finds a new section that is nested or repeated. A section that occurs twice is ignored as a
   * whole, so adding a second {@code crm_config} would disable the ACLs.
   */
  private Optional<Element> newMisplacedSection() {
    Set<Element> matched = new HashSet<>();
    return configured(after).stream()
        .filter(AclEscalationCheck::isMisplacedSection)
        .filter(
            section -> {
              Element old = siblings.counterpart(section, before);
              return old == null || !isMisplacedSection(old) || !matched.add(old);
            })
        .findFirst();
  }

  private static boolean isMisplacedSection(Element element) {
    Element parent = element.parent();
    return CibDocument.SECTIONS.contains(element.name())
        && (element.is("status")
            || parent.parent().parent() != null
            || element != parent.child(element.name()));
  }

  /** Finds an element that repeats the ID of a reference's target, which breaks the reference. */
  private Optional<Element> newlyAmbiguousTarget() {
    CibDocument old = new CibDocument(before);
    Set<String> targets =
        configured(before).stream()
            .filter(element -> element.has("id-ref") && old.resolve(element) != null)
            .map(element -> reference(element, element.get("id-ref")))
            .collect(Collectors.toSet());
    Set<String> seen = new HashSet<>();
    return configured(after).stream()
        .filter(element -> targets.contains(reference(element, element.id())))
        .filter(element -> !seen.add(reference(element, element.id())))
        .findFirst();
  }

  private static List<Element> configured(Element cib) {
    Element configuration = cib.child("configuration");
    return configuration == null ? List.of() : configuration.findAll(element -> true);
  }

  private static boolean isCommand(Element pair, CibDocument document) {
    Element resolved = document.resolve(pair);
    return Stream.of(pair, Objects.requireNonNullElse(resolved, pair))
        .anyMatch(each -> COMMANDS.contains(each.get("name", "")));
  }

  private static boolean same(List<Element> left, List<Element> right) {
    boolean same = left.size() == right.size();
    for (int i = 0; same && i < left.size(); i++) {
      same = left.get(i).contentEquals(right.get(i));
    }
    return same;
  }

  /** Returns whether an element refers to another element, a setting or a secret. */
  private static boolean hasReference(Element element) {
    return element.has("id-ref") || comparesWithSetting(element) || hasSecret(element);
  }

  private static boolean hasSecret(Element element) {
    return SecretReference.occursIn(element.get("value"));
  }

  private static boolean comparesWithSetting(Element element) {
    return element.has("value-source") && !"literal".equals(element.get("value-source"));
  }

  /**
   * Returns whether the element was already present and identical before the change. If it is a
   * rule expression that reads a parameter or meta-attribute ({@code value-source}), its ancestors
   * must be unchanged too.
   */
  private boolean existedUnchanged(Element element) {
    Element is = element;
    Element was = siblings.counterpart(element, before);
    while (was != null && is.copyWithoutChildren().contentEquals(was.copyWithoutChildren())) {
      if (is.parent() == null || !comparesWithSetting(element)) {
        return true;
      }
      is = is.parent();
      was = was.parent();
    }
    return false;
  }

  /**
   * Returns whether the user can read everything that an element refers to. Missing elements count
   * as hidden, so that the response does not reveal whether an element exists.
   */
  private boolean canReadReferences(Element element) {
    if (visibility.isEmpty()) {
      indexVisibility(after, Kind.DENY);
    }
    String source =
        comparesWithSetting(element)
            ? setting(element.get("value"))
            : reference(element, element.get("id-ref"));
    return !hasSecret(element) && visibility.getOrDefault(source, false);
  }

  private static String setting(String name) {
    return "setting " + name;
  }

  private static String reference(Element element, String id) {
    return element.name() + " " + id;
  }

  /** Records which elements of a subtree are visible, and returns whether all of them are. */
  private boolean indexVisibility(Element element, Kind inherited) {
    Kind kind = granted.getOrDefault(element, inherited);
    boolean all = kind.mayRead() && !hasSecret(element);
    for (Element child : element.children()) {
      all &= indexVisibility(child, kind);
    }
    if (element.id() != null) {
      visibility.merge(reference(element, element.id()), all, Boolean::logicalAnd);
    }
    if (element.is("nvpair")) {
      visibility.merge(setting(element.get("name")), all, Boolean::logicalAnd);
    }
    return all;
  }
}
