package io.rulemaker.rules.check;

import io.rulemaker.rules.check.RuleAnalysis.Insertion;
import io.rulemaker.rules.check.RuleAnalysis.Match;
import io.rulemaker.rules.fact.Subject;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.PatternDescr;

/**
 * The facts that the scheduler presents to the built-in rules one at a time, and the names that
 * {@code Subject} has for each. Rejects an override that relies on something else.
 */
public final class Questions {
  /** The fields of {@code Subject} that are filled, by the simple name of the question's type. */
  public static final Map<String, List<String>> SUBJECT_FIELDS = subjectFields();

  private static final List<String> NAME_FIELDS = List.of("resource", "node");

  private Questions() {}

  private static Map<String, List<String>> subjectFields() {
    Map<String, List<String>> fields = new TreeMap<>(Map.of("QuorumSetting", List.of()));
    Stream.of(
            "ClusterNodeState",
            "UnfencedNodeState",
            "QuorumLoss",
            "NodeCondition",
            "FenceTarget",
            "PriorityDelayTarget")
        .forEach(type -> fields.put(type, List.of("node")));
    Stream.of(
            "ManagementSetting",
            "RequiresSetting",
            "ActiveTwice",
            "OrderSetting",
            "OrderedActions",
            "GroupMember",
            "CloneSetting",
            "ColocationSetting",
            "BlockedPrimary",
            "ResourceLifecycle")
        .forEach(type -> fields.put(type, List.of("resource")));
    Stream.of(
            "OnFailSetting",
            "RecordedFailure",
            "RecurringFailure",
            "LostNode",
            "PromotionShape",
            "MigrationCandidate",
            "QuorumNeed",
            "NeedyAction",
            "LeavingStop")
        .forEach(type -> fields.put(type, List.of("resource", "node")));
    return Collections.unmodifiableMap(fields);
  }

  /** Checks a rule in a built-in package, whose tokens are {@code body}. */
  static void check(RuleAnalysis rule, List<String> body, FactFlow flow, BuiltInPackage builtIn) {
    Set<String> required =
        among(flow.types(rule.matches.stream().filter(Match::required).toList()));
    if (required.size() > 1) {
      throw rule.mistake(
          rule.matches.get(0).pattern().getLine(),
          "can never match: %s are never present together; write one rule for each",
          String.join(" and ", required));
    }
    Set<String> matched = among(flow.dependencies(rule.allMatches()));
    for (Insertion insertion : rule.insertions) {
      Set<String> answered = among(builtIn.matchedFor(insertion.type()));
      if (answered.contains("ClusterNodeState")) {
        answered.add("UnfencedNodeState"); // It takes the place of that fact without fencing.
      }
      if (!answered.containsAll(required)) {
        throw rule.mistake(
            insertion.conclusion().line(),
            "inserts '%s', which has no effect in a rule that matches %s; see docs/reference/vocabulary.md",
            insertion.type().name(),
            required.iterator().next());
      }
      rule.allMatches().stream()
          .filter(match -> match.type().raw() == Subject.class)
          .forEach(
              match -> checkSubject(rule, match, body, matched.isEmpty() ? answered : matched));
    }
  }

  private static Set<String> among(Set<String> types) {
    return types.stream()
        .filter(SUBJECT_FIELDS::containsKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static void checkSubject(
      RuleAnalysis rule, Match subject, List<String> body, Set<String> questions) {
    List<String> filled =
        questions.stream().flatMap(each -> SUBJECT_FIELDS.get(each).stream()).toList();
    int line = subject.pattern().getLine();
    if (filled.isEmpty()) {
      throw rule.mistake(
          line,
          "never receives 'Subject', because it decides for the whole cluster; match ConfiguredResource or ClusterNode instead");
    }
    for (String field : NAME_FIELDS) {
      if (!filled.contains(field) && reads(subject.pattern(), field, body)) {
        throw rule.mistake(
            line,
            "uses 'Subject.%1$s', which is always empty for %2$s; bind the subject's %3$s, and find the %1$s with Running( %3$s == … )",
            field,
            String.join(" and ", questions),
            filled.get(0));
      }
    }
  }

  private static boolean reads(PatternDescr pattern, String field, List<String> body) {
    return Collections.indexOfSubList(body, Arrays.asList(pattern.getIdentifier(), ".", field)) >= 0
        || pattern.getDescrs().stream()
            .map(constraint -> constraint.getText().replaceAll("\"[^\"]*\"|this\\.", ""))
            .anyMatch(Pattern.compile("(?<![\\w$.])" + field + "\\b").asPredicate());
  }
}
