package io.rulemaker.rules.check;

import io.rulemaker.rules.check.PolicySummary.Reference;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** The names that exist in a cluster, against which the strings of a policy are checked. */
@NullMarked
public final class ClusterNames {

  private final Map<NameKind, SortedSet<String>> names = new EnumMap<>(NameKind.class);

  /** Creates the names of an unknown cluster, which has only the standard operations. */
  public ClusterNames() {
    add(NameKind.OPERATION, AllowedValues.OPERATIONS);
  }

  /** Adds names, and returns this object. */
  public ClusterNames add(NameKind kind, Collection<String> more) {
    names.computeIfAbsent(kind, unused -> new TreeSet<>()).addAll(more);
    return this;
  }

  public SortedSet<String> of(NameKind kind) {
    return Collections.unmodifiableSortedSet(names.getOrDefault(kind, new TreeSet<>()));
  }

  /**
   * Reports unknown nodes and resources. Another unknown name is reported only if it resembles an
   * existing one, because an agent or a script may set an attribute later.
   */
  public List<Diagnostic> check(PolicySummary policy) {
    return policy.references().stream()
        .filter(each -> each.kind() != NameKind.OPERATION) // AllowedValues checks these.
        .filter(each -> names.containsKey(each.kind()) && !of(each.kind()).contains(each.name()))
        .flatMap(each -> remedy(each).map(remedy -> diagnostic(each, remedy)).stream())
        .toList();
  }

  private static Diagnostic diagnostic(Reference unknown, String remedy) {
    return new Diagnostic(
        unknown.line(),
        "the cluster has no %s '%s'; %s".formatted(unknown.kind().term(), unknown.name(), remedy));
  }

  private Optional<String> remedy(Reference unknown) {
    SortedSet<String> known = of(unknown.kind());
    String name = unknown.name();
    if (unknown.kind() != NameKind.NODE && unknown.kind() != NameKind.RESOURCE) {
      return known.stream()
          .filter(other -> resembles(name, other))
          .min(Comparator.comparingInt(other -> WordSuggester.distance(name, other)))
          .map(other -> "did you mean '" + other + "'");
    }
    if (known.stream().anyMatch(name::equalsIgnoreCase)) {
      return Optional.empty();
    }
    String examples = String.join(", ", known.stream().limit(10).toList());
    String fallback = examples.isEmpty() ? "configure it first" : "configured: " + examples;
    return Optional.of(WordSuggester.proposal(name, known, fallback));
  }

  /** Allows for case, separators, a missing {@code #} or agent class, and one or two typos. */
  private static boolean resembles(String written, String known) {
    String a = simplified(written);
    String b = simplified(known);
    int typos = Math.min(2, (Math.max(a.length(), b.length()) + 2) / 6);
    return b.endsWith(":" + a)
        || (Math.abs(a.length() - b.length()) <= typos && WordSuggester.distance(a, b) <= typos);
  }

  private static String simplified(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[-_.# ]", "").replace("::", ":");
  }
}
