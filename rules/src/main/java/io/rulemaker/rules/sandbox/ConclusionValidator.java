package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.check.AllowedValues;
import io.rulemaker.rules.check.Messages;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.check.WordSuggester;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates and normalizes the values of a conclusion that are known only at run time. */
final class ConclusionValidator {
  private static final int INFINITY = 1_000_000;

  // Charge a large conclusion as several conclusions, because it uses more memory.
  private static final int CHARACTERS_PER_CONCLUSION = 500;
  private static final int SCORES_PER_CONCLUSION = 20;

  /** The conclusions of built-in rules, which an overriding rule may draw as well. */
  static final Set<String> BUILT_IN_CONCLUSIONS =
      Set.of(
          "ActionOrder",
          "BlockDependent",
          "CanBeFenced",
          "DelayFencing",
          "DependentRole",
          "FailCountObsolete",
          "FailureReaction",
          "FailureStillCounts",
          "FencingWithheld",
          "StopRetry",
          "FenceReason",
          "HoldShutdown",
          "Interleave",
          "LossResponse",
          "Management",
          "MandatoryColocation",
          "MayMigrate",
          "MemberColocation",
          "NodeFate",
          "NodeJoining",
          "OrderStrictness",
          "PrimaryRole",
          "PromotionScoreCounts",
          "QuorumPosture",
          "QuorumVerdict",
          "Requirement",
          "ShutdownLock",
          "ShutdownLockVoid",
          "StopInstances",
          "SymmetricOrder",
          "WaitForFencing");

  private static final Map<Class<?>, ConclusionValidator> BY_TYPE =
      Stream.concat(
              Vocabulary.CONCLUSION_TYPES.stream(),
              BUILT_IN_CONCLUSIONS.stream()
                  .map(name -> Vocabulary.ofBuiltInRules(name).orElseThrow()))
          .collect(Collectors.toMap(type -> type, ConclusionValidator::new));

  /** A component of a conclusion, with its allowed words or null. */
  private record Field(String name, Method accessor, List<String> words, boolean nonNegative) {}

  private final Class<?> type;
  private final List<Field> fields;
  private final Constructor<?> constructor;
  private final boolean needsAllValues;

  private ConclusionValidator(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    this.type = type;
    this.fields = Stream.of(components).map(ConclusionValidator::field).toList();
    this.needsAllValues = Vocabulary.CONCLUSION_TYPES.contains(type);
    try {
      this.constructor =
          type.getConstructor(
              Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " is not public", e);
    }
  }

  private static Field field(RecordComponent component) {
    String key = AllowedValues.key(component.getDeclaringRecord(), component.getName());
    return new Field(
        component.getName(),
        component.getAccessor(),
        AllowedValues.of(key, false),
        AllowedValues.NON_NEGATIVE.contains(key));
  }

  /**
   * Returns a copy of a conclusion with clamped scores, canonical words and printable text, or null
   * if one of its values is missing.
   *
   * @throws EvaluationException if the object is not a conclusion, or a value is invalid
   */
  static Object validate(Object conclusion) {
    ConclusionValidator validator = conclusion == null ? null : BY_TYPE.get(conclusion.getClass());
    if (validator == null) {
      throw new EvaluationException(
          "cannot insert '%s'; insert a conclusion, or a type that this file declares"
              .formatted(typeName(conclusion)));
    }
    try {
      return validator.normalize(conclusion);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot copy a " + typeName(conclusion), e);
    }
  }

  static String typeName(Object value) {
    return value == null ? "null" : value.getClass().getSimpleName();
  }

  private Object normalize(Object conclusion) throws ReflectiveOperationException {
    Object[] values = new Object[fields.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = normalize(fields.get(i), fields.get(i).accessor().invoke(conclusion));
    }
    boolean missing = needsAllValues && Arrays.asList(values).contains(null);
    return missing ? null : constructor.newInstance(values);
  }

  private Object normalize(Field field, Object value) {
    if (value instanceof String text) {
      Meter.conclusions(text.length() / CHARACTERS_PER_CONCLUSION);
      return field.words() == null ? Messages.printable(text) : canonical(field, text);
    } else if (value instanceof Map<?, ?> scores) {
      return scores(scores);
    } else if (value instanceof Integer number && field.nonNegative() && number < 0) {
      throw new EvaluationException(
          "the %s of '%s' must not be negative, but is %s; use 0 or more"
              .formatted(field.name(), type.getSimpleName(), number));
    } else if (value instanceof Integer number && field.name().equals("score")) {
      return clamp(number);
    }
    return value;
  }

  private String canonical(Field field, String text) {
    List<String> words = field.words();
    for (String word : words) {
      if (word.equalsIgnoreCase(text)) {
        return word;
      }
    }
    String quoted = Messages.abbreviate(text);
    throw new EvaluationException(
        "invalid %s '%s' for '%s'; %s"
            .formatted(
                field.name().equals("onFail") ? "on-fail" : field.name(),
                quoted,
                type.getSimpleName(),
                WordSuggester.proposal(quoted, words, "use one of " + String.join(" ", words))));
  }

  /** Copies the scores, so that the policy cannot change them later; null if one is missing. */
  private static Map<String, Integer> scores(Map<?, ?> given) {
    Map<String, Integer> scores = new LinkedHashMap<>();
    Meter.conclusions(given.size() / SCORES_PER_CONCLUSION);
    for (Map.Entry<?, ?> entry : given.entrySet()) {
      if (entry.getKey() == null || entry.getValue() == null) {
        return null;
      } else if (entry.getKey() instanceof String node
          && entry.getValue() instanceof Number score) {
        scores.put(Messages.printable(node), clamp(score));
      } else {
        throw new EvaluationException(
            "invalid map entry of a %s and a %s; expected a node name and a score"
                .formatted(typeName(entry.getKey()), typeName(entry.getValue())));
      }
    }
    return scores;
  }

  private static int clamp(Number score) {
    return (int) Math.max(-INFINITY, Math.min(INFINITY, score.doubleValue()));
  }
}
