package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.expr.Expression;
import com.google.common.collect.Sets;
import com.google.common.graph.Traverser;
import io.rulemaker.rules.check.RuleAnalysis.Insertion;
import io.rulemaker.rules.check.RuleAnalysis.Match;
import io.rulemaker.rules.check.Type.Kind;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.Stickiness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Determines the fact types that the rules of a file can insert, and their dependencies. */
final class FactFlow {
  private static final Set<Class<?>> PLACEMENTS =
      Set.of(LocationScore.class, NodeBan.class, Stickiness.class);

  /** The types whose facts about a resource change when that resource is placed. */
  private static final Set<String> OF_PLACED_RESOURCE = Set.of("Running", "Stickiness");

  /** The types whose facts change when any resource is placed. */
  private static final Set<String> OF_ALL_PLACEMENTS = Set.of("NodeCapacity");

  private final Names names;
  private final Set<String> inserted = new HashSet<>();

  /** Maps each declared type to the types matched by the rules that insert or change it. */
  private final Map<String, Set<String>> inputs = new HashMap<>();

  FactFlow(Names names, Collection<RuleAnalysis> enabledRules) {
    this.names = names;
    for (RuleAnalysis rule : enabledRules) {
      Set<String> written = new HashSet<>(rule.changedTypes);

      rule.insertions.forEach(insertion -> written.add(insertion.type().name()));
      written.retainAll(names.declared().keySet());
      written.forEach(
          type ->
              inputs
                  .computeIfAbsent(type, key -> new HashSet<>())
                  .addAll(types(rule.allMatches())));
    }
    // Repeat until no type is added: a rule that requires a declared type can fire only after
    // another rule has inserted that type.
    for (int known = -1; known < inserted.size(); ) {
      known = inserted.size();
      enabledRules.stream()
          .filter(this::canFire)
          .forEach(rule -> rule.insertions.forEach(each -> inserted.add(each.type().name())));
    }
  }

  private boolean canFire(RuleAnalysis rule) {
    return rule.matches.stream()
        .filter(match -> match.required() && match.type().declared() != null)
        .noneMatch(match -> Collections.disjoint(types(List.of(match)), inserted));
  }

  /** Returns the types of the facts that patterns can match. */
  Set<String> types(List<Match> matches) {
    return matches.stream()
        .flatMap(match -> names.subtypes(match.type()).stream())
        .map(Type::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the vocabulary types that patterns match directly or through declared types. */
  Set<String> dependencies(List<Match> matches) {
    Set<String> known =
        Sets.newTreeSet(
            Traverser.<String>forGraph(type -> inputs.getOrDefault(type, Set.of()))
                .breadthFirst(types(matches)));
    known.removeAll(names.declared().keySet());
    return known;
  }

  /**
   * Returns whether a rule places a resource relative to the placement of others, as in "at most
   * two per rack". The resource's own location does not count, because it does not change before
   * the resource is placed.
   */
  boolean isPlacementDependent(RuleAnalysis rule) {
    return rule.insertions.stream()
        .filter(insertion -> PLACEMENTS.contains(insertion.type().raw()))
        .anyMatch(
            insertion -> {
              List<Match> others = new ArrayList<>(rule.matches);
              others.removeIf(match -> isAbout(match, "resource", insertion));
              others.addAll(rule.matchesOfQueries);
              Set<String> types = dependencies(others);
              return !Collections.disjoint(types, OF_PLACED_RESOURCE)
                  || !Collections.disjoint(types, OF_ALL_PLACEMENTS);
            });
  }

  /**
   * Returns whether a rule places a resource on one node depending on whether the same resource
   * runs on another. If the resource is a clone, that changes with each instance that is placed.
   */
  static boolean isInstanceDependent(RuleAnalysis rule) {
    return rule.insertions.stream()
        .filter(insertion -> PLACEMENTS.contains(insertion.type().raw()))
        .anyMatch(
            insertion ->
                rule.matches.stream()
                    .anyMatch(
                        match ->
                            isAbout(match, "resource", insertion)
                                && !isAbout(match, "node", insertion)));
  }

  /** Returns whether a placement pattern has the same resource or node as a conclusion. */
  private static boolean isAbout(Match match, String field, Insertion insertion) {
    Expression value = insertion.arguments().get(field);
    return value != null
        && OF_PLACED_RESOURCE.contains(match.type().name())
        && (field.equals(match.bindings().get(source(value)))
            || match.comparisons().stream()
                .anyMatch(test -> test.toString().equals(field + " == " + source(value))));
  }

  /** Rejects patterns that no fact can ever match, and conclusions that nothing consumes. */
  void check(RuleAnalysis rule, String packageName, BuiltInPackage builtIn) {
    for (Match match : rule.matches) {
      Type type = match.type();
      if (types(List.of(match)).stream()
          .noneMatch(each -> inserted.contains(each) || isSupplied(each, builtIn))) {
        String reason =
            type.declared() != null
                ? "no rule in this file that can fire inserts '%1$s'; add one with insertLogical("
                    + " new %1$s( … ) );"
                : type.is(Kind.FACT)
                    ? "rules in the package '%2$s' never receive '%1$s'; "
                        + move(type, builtIn).orElse("see docs/reference/vocabulary.md")
                    : "'%1$s' is not a fact; add 'from' and the list whose elements to match";
        throw rule.mistake(
            match.pattern().getLine(), "can never match: " + reason, type.name(), packageName);
      }
    }
    for (Insertion insertion : rule.insertions) {
      if (insertion.type().declared() == null
          && !isRead(insertion.type().raw(), packageName, builtIn)) {
        String remedy =
            Vocabulary.CONCLUSION_TYPES.contains(insertion.type().raw())
                ? "move the rule to a package of your own"
                : move(insertion.type(), builtIn)
                    .orElse("see docs/reference/vocabulary.md for the supported conclusions");
        throw rule.mistake(
            insertion.conclusion().line(),
            "inserts '%s', which has no effect in the package '%s'; %s",
            insertion.type().name(),
            packageName,
            remedy);
      }
    }
  }

  /** Returns the remedy for a type that the built-in rules of another package use. */
  private static Optional<String> move(Type type, BuiltInPackage builtIn) {
    return builtIn
        .otherPackageUsing(type.name())
        .map(other -> "move the rule to a file with 'package " + other + ";'");
  }

  private boolean isSupplied(String type, BuiltInPackage builtIn) {
    Stream<Class<? extends Record>> supplied =
        Stream.concat(
            Vocabulary.FACTS.stream(),
            (names.overridesBuiltIn() ? Vocabulary.OVERRIDE_FACTS : Vocabulary.CONCLUSION_TYPES)
                .stream());
    return builtIn.uses(type) || supplied.anyMatch(each -> each.getSimpleName().equals(type));
  }

  private boolean isRead(Class<?> type, String packageName, BuiltInPackage builtIn) {
    return names.overridesBuiltIn()
        ? builtIn.concludes(type.getSimpleName())
            || packageName.endsWith(".place") && Vocabulary.PLACING.contains(type)
        : Vocabulary.CONCLUSION_TYPES.contains(type);
  }
}
