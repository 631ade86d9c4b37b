package io.rulemaker.scenarios.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.check.AllowedValues;
import io.rulemaker.rules.check.PolicySummary;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.check.WordSuggester;
import io.rulemaker.rules.place.NodeBan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The names that a conclusion can contain in a test file: those in the facts and conclusions of any
 * case, and the strings of the policies. Forbidding any other name checks nothing.
 */
@NullMarked
final class PossibleNames {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern STRING = Pattern.compile("//.*|\"([^\"\n]*)\"|'([^'\n]*)'");
  private static final Pattern WORD = Pattern.compile("\\p{L}+");
  private static final Set<String> FREE_TEXT = Set.of("source", "reason");
  private static final String ANY = "";

  /** The names by their kind: "node", "resource" or {@link #ANY}. */
  private final Map<String, Set<String>> names = new HashMap<>();

  private final Set<String> literals = new HashSet<>();
  private final List<PolicySummary.Conclusion> conclusions = new ArrayList<>();
  private boolean overridesBuiltIn;
  private boolean bansAllNodes;

  PossibleNames(PolicySet policies) {
    policies.user().ifPresent(this::addPolicies);
  }

  private void addPolicies(UserPolicies user) {
    user.sources().forEach(source -> addLiterals(source.text()));
    conclusions.addAll(user.conclusions());
    overridesBuiltIn = !user.changes().isEmpty();
    if (overridesBuiltIn) {
      BuiltInTexts.all().values().forEach(this::addLiterals);
    }
    bansAllNodes =
        user.conclusions().stream()
            .anyMatch(
                each -> each.type().equals("NodeBan") && "".equals(each.constants().get("node")));
  }

  private void addLiterals(String policy) {
    STRING
        .matcher(policy)
        .results()
        .filter(each -> !each.group().startsWith("//"))
        .map(each -> each.group(each.group(1) == null ? 2 : 1))
        .filter(text -> !text.isEmpty())
        .forEach(literals::add);
    literals.forEach(text -> add(ANY, text));
  }

  /** Adds the names in facts or conclusions. */
  void addAll(Collection<?> records) {
    for (Object each : records) {
      bansAllNodes |= each instanceof NodeBan ban && ban.node().isEmpty();
      JSON.valueToTree(each)
          .properties()
          .forEach(field -> addValue(kind(each.getClass(), field.getKey()), field.getValue()));
    }
  }

  private void addValue(String kind, JsonNode value) {
    add(kind, value.asText());
    value.fieldNames().forEachRemaining(key -> add(kind, key));
    value.forEach(item -> addValue(kind, item));
  }

  /** Also adds the items of a list such as "n1, n2", which a rule may split. */
  private void add(String kind, String text) {
    Set<String> known = names.computeIfAbsent(kind, unused -> new HashSet<>());
    known.add(text);
    known.addAll(List.of(text.split("[\\s,;:]+", -1)));
  }

  private static String kind(Class<?> type, String component) {
    return Optional.ofNullable(Vocabulary.meaning(type, component)).orElse(ANY);
  }

  /** Returns the problem if no conclusion can have this text in a component. */
  Optional<String> problem(Class<?> type, String component, String text) {
    String kind = kind(type, component);
    List<String> words = AllowedValues.of(AllowedValues.key(type, component), true);
    Set<String> known = new HashSet<>();
    if (words != null) {
      known.addAll(words);
    } else {
      names.forEach(
          (other, more) ->
              known.addAll(
                  kind.equals(ANY) || other.equals(ANY) || other.equals(kind) ? more : Set.of()));
    }
    if (known.contains(text)
        || text.isEmpty()
        || (isComputedText(type, component) && hasOnlyKnownWords(text, known))
        || (bansAllNodes && type == NodeBan.class && kind.equals("node"))
        || (words == null && isJoined(text, known))) {
      return Optional.empty();
    }
    known.remove("");
    String remedy =
        words == null
            ? "add a given fact that has it, or a case that concludes it"
            : "use one of " + String.join(" ", words);
    return Optional.of(
        "unknown %s '%s' in 'never', which therefore cannot fail; %s"
            .formatted(
                kind.equals(ANY) ? component : kind,
                text,
                WordSuggester.proposal(text, known, remedy)));
  }

  private boolean isComputedText(Class<?> type, String component) {
    return FREE_TEXT.contains(component)
        && (overridesBuiltIn
            || conclusions.stream()
                .anyMatch(
                    each ->
                        each.type().equals(type.getSimpleName())
                            && !each.constants().containsKey(component)));
  }

  /** Ignores case, digits and punctuation, which a rule may compute. */
  private static boolean hasOnlyKnownWords(String text, Set<String> known) {
    Set<String> words = known.stream().flatMap(PossibleNames::words).collect(Collectors.toSet());
    return words(text).allMatch(words::contains);
  }

  private static Stream<String> words(String text) {
    // In a format string, a conversion such as %d may precede a word.
    String plain = text.toLowerCase(Locale.ROOT).replaceAll("%[\\d.$]*[sdf]", " ");
    return WORD.matcher(plain).results().map(MatchResult::group);
  }

  /** Returns whether a rule can build a name by adding a literal to another, as in $id + "-ip". */
  private boolean isJoined(String text, Set<String> known) {
    return literals.stream()
        .anyMatch(
            literal ->
                (text.startsWith(literal) && known.contains(text.substring(literal.length())))
                    || (text.endsWith(literal)
                        && known.contains(text.substring(0, text.length() - literal.length()))));
  }
}
