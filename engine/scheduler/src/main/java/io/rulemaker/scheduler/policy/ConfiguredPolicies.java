package io.rulemaker.scheduler.policy;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.ConsoleSettings;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Custom policies stored in the replicated configuration, so that every member schedules with the
 * same policies: {@code <policies><policy id="NAME.drl" text="…"/></policies>}.
 */
public final class ConfiguredPolicies {
  private static final String SECTION = "policies";
  private static final String POLICY = "policy";
  private static final String TEXT = "text";

  /** The attribute that marks a policy as restored by a rollback. */
  private static final String RESTORED = "restored";

  /** The pattern of valid policy names. Each member uses the name as a file name. */
  public static final String NAME = "[^/\\p{Cntrl}]{1,100}";

  private ConfiguredPolicies() {}

  /**
   * Returns the active policies of a CIB in their configured order, or an empty list if the CIB is
   * null.
   */
  public static List<PolicySource> of(Element cib) {
    return cib == null ? List.of() : in(cib.child("configuration"));
  }

  /** Returns the active policies of a CIB, except those that were disabled after a failure. */
  public static List<PolicySource> enabled(Element cib) {
    return PolicyRecord.of(cib).enabled(of(cib));
  }

  /**
   * Returns the active policies of a {@code <configuration>} element, or an empty list if the
   * element is null.
   */
  public static List<PolicySource> in(Element configuration) {
    Element section = configuration == null ? null : configuration.child(SECTION);
    return all(section);
  }

  /** Returns the added policies, and the existing ones that they do not replace by name. */
  public static List<PolicySource> merged(List<PolicySource> existing, List<PolicySource> added) {
    List<PolicySource> all = new ArrayList<>(added);
    existing.stream()
        .filter(old -> added.stream().noneMatch(each -> each.file().equals(old.file())))
        .forEach(all::add);
    return all;
  }

  private static List<PolicySource> all(Element section) {
    if (section == null) {
      return List.of();
    }
    return section.children(POLICY).stream().map(ConfiguredPolicies::source).toList();
  }

  private static PolicySource source(Element policy) {
    return new PolicySource(name(policy), policy.get(TEXT, ""));
  }

  /** Returns a copy of a {@code <configuration>} element without its policies. */
  public static Element without(Element configuration) {
    Element copy = configuration.copy();
    copy.removeChildren(child -> child.is(SECTION));
    return copy;
  }

  /**
   * Returns whether the {@code policies} section of a configuration contains only policies, with no
   * other elements nested in it.
   */
  public static boolean isPlain(Element configuration) {
    return configuration.children(SECTION).stream()
        .flatMap(section -> section.children().stream())
        .allMatch(each -> each.is(POLICY) && each.children().isEmpty());
  }

  public static Element section(List<PolicySource> policies) {
    Element configuration = new Element("configuration");
    policies.forEach(policy -> put(configuration, policy));
    return configuration.getOrCreateChild(SECTION);
  }

  /**
   * Returns the policies to validate for a configuration change. Policies that are disabled or were
   * restored by a rollback are omitted, and removing a policy needs no validation. An invalid
   * policy therefore cannot block its own fix or an unrelated change.
   *
   * @param former the CIB being replaced
   * @return a policies section, or null if the change adds or modifies no policy
   */
  public static Element toValidate(Element former, Element configuration) {
    Element section = configuration.child(SECTION);
    if (section == null) {
      return null;
    }
    List<PolicySource> enabled = PolicyRecord.of(former).enabled(in(configuration));
    Element checked = section.copy();
    checked.removeChildren(
        each ->
            each.is(POLICY)
                && name(each).matches(NAME)
                && (each.has(RESTORED) || !enabled.contains(source(each))));
    return of(former).containsAll(all(checked)) ? null : checked;
  }

  /**
   * Validates the policies in a configuration section.
   *
   * @param section the policies section
   * @param own the policies from local files on this node
   * @return a one-line error message, or empty if the policies are valid
   */
  public static Optional<String> problem(Element section, List<PolicySource> own) {
    for (Element policy : section.children()) {
      if (!name(policy).matches(NAME)) {
        return Optional.of(
            "invalid policy name '" + name(policy) + "'; use a file name without a directory");
      }
    }
    try {
      List<PolicySource> all = new ArrayList<>(all(section));
      all.addAll(own);
      UserPolicies.compile(all);
      return UserPolicies.compile(all(section)).missingAnnotations().stream().findFirst();
    } catch (PolicyException e) {
      return Optional.of(String.join("; ", e.problems()));
    }
  }

  /** Adds a policy to a configuration, replacing any policy with the same name. */
  public static void put(Element configuration, PolicySource policy) {
    Element section = configuration.getOrCreateChild(SECTION);
    Element same = section.child(POLICY, "id", policy.file());
    Element target = same == null ? section.add(new Element(POLICY)) : same;
    if (!source(target).equals(policy)) {
      target.set("id", policy.file()).set(TEXT, policy.text()).set(RESTORED, null);
    }
  }

  /** Restores the active policies of an earlier version, and exempts them from validation. */
  public static void restore(Element configuration, List<PolicySource> policies) {
    List<PolicySource> current = in(configuration);
    if (!current.equals(policies)) {
      current.forEach(policy -> remove(configuration, policy.file()));
      policies.forEach(policy -> put(configuration, policy));
      configuration.childrenOf(SECTION, POLICY).forEach(each -> each.set(RESTORED, "true"));
    }
  }

  /** Removes the comments from the policies of a CIB. Disabled policies stay disabled. */
  public static void removeComments(Element cib) {
    for (PolicySource policy : of(cib)) {
      PolicySource bare = policy.withoutComments();
      put(cib.child("configuration"), bare);
      PolicyRecord state = PolicyRecord.of(cib);
      state
          .disabled(policy.file())
          .filter(entry -> entry.disables(policy))
          .map(
              entry ->
                  new DisabledPolicy(entry.file(), bare.digest(), entry.local(), entry.reason()))
          .ifPresent(entry -> state.with(entry).writeTo(cib));
    }
  }

  /** Removes a policy from a configuration, if it exists. */
  public static void remove(Element configuration, String name) {
    configuration.getOrCreateChild(SECTION).removeChildren(each -> name.equals(name(each)));
  }

  /** Removes the policies that files replace by name. Returns whether there were any. */
  public static boolean removeReplaced(Element configuration, List<PolicySource> files) {
    List<PolicySource> replaced =
        in(configuration).stream()
            .filter(each -> PolicySource.replaces(files, each.file()))
            .toList();
    replaced.forEach(each -> remove(configuration, each.file()));
    return !replaced.isEmpty();
  }

  private static String name(Element policy) {
    return policy.get("id", "");
  }

  /**
   * Adds an empty policies or integrations section if the configuration lacks one that the former
   * configuration has. This prevents {@link #keep} from restoring the former content.
   */
  public static void dropOmitted(Element former, Element configuration) {
    for (String name : List.of(SECTION, Integration.SECTION)) {
      if (former.child(name) != null) {
        configuration.getOrCreateChild(name);
      }
    }
  }

  /**
   * Copies the policies, integrations and console sections from the former configuration if the new
   * configuration omits them. This preserves them when importing crmsh text or a CIB from another
   * program, neither of which can contain these sections.
   *
   * @param former the configuration being replaced
   */
  public static void keep(Element former, Element configuration) {
    for (String name : List.of(SECTION, Integration.SECTION, ConsoleSettings.SECTION)) {
      Element section = former == null ? null : former.child(name);
      if (section != null && configuration.child(name) == null) {
        configuration.add(section.copy());
      }
    }
  }
}
