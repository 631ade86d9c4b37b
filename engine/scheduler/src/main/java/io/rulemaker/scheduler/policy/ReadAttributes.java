package io.rulemaker.scheduler.policy;

import io.rulemaker.cib.Derived;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.fact.AttributeAge;
import io.rulemaker.rules.fact.NodeAttribute;
import io.rulemaker.scheduler.model.Cluster;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the node attributes that can affect a decision. In doubt, an attribute counts as read. */
@NullMarked
public final class ReadAttributes {
  /** The attributes that the scheduler reads in any cluster. */
  public static final ReadNames BUILT_IN =
      new ReadNames(
          Set.of(
              "standby",
              "maintenance",
              "terminate",
              "shutdown",
              "site-name",
              "resource-discovery-enabled",
              "watchdog-ms",
              "#%0",
              "master-%0",
              "fail-count-%0",
              "last-failure-%0"));

  private static final List<String> REFERENCES =
      List.of("attribute", "score-attribute", "node-attribute", "target-attribute");

  /** A rule that creates a colocation can compute the name of its attribute. */
  private static final Pattern COLOCATES = Pattern.compile("\\bnew\\s[\\s\\w.]*Colocation");

  private static final Derived<ReadNames> CONFIGURED =
      Derived.fromEntries(ReadAttributes::referencedIn, ReadAttributes::union);

  private ReadAttributes() {}

  /** Returns the attributes that decisions read, until the configuration or a policy changes. */
  public static ReadNames of(Cluster cluster) {
    return union(
        Stream.of(
                Stream.of(BUILT_IN),
                cluster.cib.children("configuration").stream().map(ReadAttributes::in),
                cluster.policies.sources().stream().map(ReadAttributes::in))
            .flatMap(names -> names));
  }

  /** Returns the attributes that rules, constraints and fencing levels refer to. */
  public static ReadNames in(Element configuration) {
    return CONFIGURED.of(configuration);
  }

  public static ReadNames in(PolicySource policy) {
    return COLOCATES.matcher(policy.text()).find()
        ? ReadNames.ALL
        : ReadNames.of(policy, NodeAttribute.class).and(ReadNames.of(policy, AttributeAge.class));
  }

  private static ReadNames referencedIn(Element entry) {
    Set<String> names = new HashSet<>();
    entry.walk(each -> REFERENCES.stream().filter(each::has).map(each::get).forEach(names::add));
    return names.isEmpty() ? ReadNames.NONE : new ReadNames(names);
  }

  private static ReadNames union(Stream<ReadNames> all) {
    return new ReadNames(
        all.filter(each -> !each.patterns().isEmpty())
            .flatMap(each -> each.patterns().stream())
            .collect(Collectors.toSet()));
  }
}
