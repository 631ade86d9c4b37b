package io.rulemaker.rules.check;

import io.rulemaker.rules.check.PolicySummary.ComparedValue;
import io.rulemaker.rules.check.PolicySummary.Reference;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The names that exist in a cluster, against which the strings of a policy are checked. */
@NullMarked
public final class ClusterNames {

  private final Map<NameKind, SortedSet<String>> names = new EnumMap<>(NameKind.class);

  private final Map<Setting, SortedSet<String>> values = new HashMap<>();

  private record Setting(NameKind kind, String name) {}

  /** Creates the names of an unknown cluster, which has only the standard operations. */
  public ClusterNames() {
    add(NameKind.OPERATION, AllowedValues.OPERATIONS);
  }

  /** Adds names, and returns this object. */
  public ClusterNames add(NameKind kind, Collection<String> more) {
    names.computeIfAbsent(kind, unused -> new TreeSet<>()).addAll(more);
    return this;
  }

  /** Adds a value that an attribute, parameter or option has somewhere in the cluster. */
  public void addValue(NameKind kind, String name, String value) {
    values.computeIfAbsent(new Setting(kind, name), unused -> new TreeSet<>()).add(value);
  }

  public SortedSet<String> of(NameKind kind) {
    return Collections.unmodifiableSortedSet(names.getOrDefault(kind, new TreeSet<>()));
  }

  /**
   * Reports unknown nodes and resources. Another unknown name is reported only if it resembles an
   * existing one, because an agent or a script may set an attribute later.
   */
  public List<Diagnostic> check(PolicySummary policy) {
    return Stream.concat(
            unknownNames(policy).stream(),
            policy.values().stream().flatMap(each -> misspelled(each).stream()))
        .sorted(Comparator.comparingInt(Diagnostic::line))
        .toList();
  }

  private Optional<Diagnostic> misspelled(ComparedValue compared) {
    SortedSet<String> known =
        values.getOrDefault(new Setting(compared.kind(), compared.name()), new TreeSet<>());
    return known.stream()
        .filter(
            other -> !known.contains(compared.value()) && isMisspelling(compared.value(), other))
        .findFirst()
        .map(
            other ->
                new Diagnostic(
                    compared.line(),
                    Mistake.message(
                        "the %s '%s' never has the value '%s' in the cluster; did you mean '%s'",
                        compared.kind().term(), compared.name(), compared.value(), other)));
  }

  /** Allows for case, and for a missing, extra or swapped letter. Zone-a is no typo for zone-b. */
  private static boolean isMisspelling(String written, String known) {
    String a = written.strip().toLowerCase(Locale.ROOT);
    String b = known.strip().toLowerCase(Locale.ROOT);
    boolean sameLetters = Arrays.equals(a.chars().sorted().toArray(), b.chars().sorted().toArray());
    return a.equals(b)
        || (a.matches("[a-z]{3,30}")
            && b.matches("[a-z]{4,30}")
            && (sameLetters || a.length() != b.length())
            && WordSuggester.distance(a, b) == 1);
  }

  private List<Diagnostic> unknownNames(PolicySummary policy) {
    return policy.references().stream()
        .filter(each -> each.kind() != NameKind.OPERATION) // AllowedValues checks these.
        .filter(each -> names.containsKey(each.kind()) && !of(each.kind()).contains(each.name()))
        .flatMap(each -> problem(each).stream())
        .toList();
  }

  private Optional<Diagnostic> problem(Reference unknown) {
    if (unknown.kind() != NameKind.PROMOTABLE_RESOURCE) {
      return remedy(unknown).map(remedy -> diagnostic(unknown, remedy));
    }
    String message =
        "resource '%s' is not promotable, so the conclusion has no effect; specify a promotable clone or its primitive"
            .formatted(unknown.name());
    return of(NameKind.RESOURCE).contains(unknown.name())
        ? Optional.of(new Diagnostic(unknown.line(), message))
        : Optional.empty();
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
