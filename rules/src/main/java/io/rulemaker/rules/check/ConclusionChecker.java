package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.mistake;
import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.DataKey;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import io.rulemaker.rules.check.Type.Kind;
import io.rulemaker.rules.place.PromotionPreference;
import io.rulemaker.rules.place.PromotionVeto;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks the arguments with which a conclusion or another fact is created. */
final class ConclusionChecker {
  private static final int INFINITY = 1_000_000;

  /** The key under which the syntax node that creates a fact stores its arguments, by name. */
  static final DataKey<Map<String, Expression>> ARGUMENTS = new DataKey<>() {};

  private final RuleAnalysis rule;
  private final Expression call;
  private final Type type;
  private final Map<String, Type> parameters;
  private final Map<String, Expression> arguments = new LinkedHashMap<>();

  private ConclusionChecker(
      RuleAnalysis rule, Expression call, Type type, Map<String, Type> parameters) {
    this.rule = rule;
    this.call = call;
    this.type = type;
    this.parameters = parameters;
  }

  /** Checks a {@code new} expression and returns its type. */
  static Type check(ExpressionChecker expressions, ObjectCreationExpr creation) {
    String name = creation.getType().getNameWithScope();
    if (name.endsWith("Random")) {
      throw CallChecker.notDeterministic(creation, name);
    }
    Names names = expressions.rule().names;
    if (!name.contains(".") && names.find(name) == null) {
      creation.getArguments().forEach(expressions::operand);
    }
    Type type =
        name.contains(".")
            ? names.type(name)
            : names.require(name, "conclusion", ParsedPolicy.line(creation));
    List<Expression> values = creation.getArguments();
    if (type.raw().isRecord()) {
      return check(
          expressions, creation, type.raw(), List.of(type.raw().getConstructors()), values);
    }
    DeclaredType declared = type.declared();
    if (declared != null && declared.isClosed() && values.size() == type.fields().size()) {
      new ConclusionChecker(expressions.rule(), creation, type, declared.fields())
          .check(expressions, values);
    } else if (declared != null
        && declared.isClosed()
        && !values.isEmpty()
        && values.size() != declared.keyCount()) {
      values.forEach(expressions::operand);
      throw wrongCount(creation, values, name, signature(name, type.fields()));
    } else {
      values.forEach(expressions::operand);
    }
    return type;
  }

  /** Checks the call of one of a record's constructors or factory methods. */
  static Type check(
      ExpressionChecker expressions,
      Expression call,
      Class<?> record,
      List<? extends Executable> candidates,
      List<Expression> values) {
    Type type = Type.of(record);
    if (Vocabulary.FACTS.contains(record)) {
      throw factInserted(call, type);
    }
    List<Executable> fitting = new ArrayList<>(candidates);
    fitting.removeIf(each -> each.getParameterCount() != values.size());
    if (fitting.isEmpty()) {
      String signatures =
          candidates.stream()
              .sorted(Comparator.comparingInt(Executable::getParameterCount))
              .map(
                  each ->
                      signature(
                          each instanceof Method ? type.name() + "." + each.getName() : type.name(),
                          parameters(each).keySet()))
              .collect(Collectors.joining(" or "));
      values.forEach(expressions::operand);
      throw wrongCount(call, values, type.name(), signatures);
    }
    if (fitting.size() == 1) {
      new ConclusionChecker(expressions.rule(), call, type, parameters(fitting.get(0)))
          .check(expressions, values);
    } else {
      values.forEach(expressions::operand);
    }
    return type;
  }

  /**
   * Checks an option of a conclusion, such as {@code .withKind( "Optional" )}. The call has the
   * arguments of the conclusion that it changes, in addition to its own.
   */
  static Type checkOption(
      ExpressionChecker expressions,
      Expression call,
      Expression conclusion,
      List<Method> option,
      List<Expression> values) {
    Type type = check(expressions, call, option.get(0).getReturnType(), option, values);
    Expression inner = Expressions.unwrap(conclusion);
    Map<String, Expression> all =
        new LinkedHashMap<>(inner.findData(ARGUMENTS).orElse(Map.of("conclusion", inner)));
    all.putAll(call.getData(ARGUMENTS));
    call.setData(ARGUMENTS, all);
    return type;
  }

  static Mistake factInserted(Node place, Type type) {
    String allowed =
        Vocabulary.CONCLUSION_TYPES.stream()
            .map(Class::getSimpleName)
            .collect(Collectors.joining(", "));
    return mistake(
        place, "'%s' is a fact and cannot be inserted; insert one of %s", type.name(), allowed);
  }

  private static Mistake wrongCount(
      Node call, List<Expression> values, String name, String signatures) {
    return mistake(
        call, "wrong number of arguments (%s) for '%s'; write %s", values.size(), name, signatures);
  }

  private static Map<String, Type> parameters(Executable executable) {
    Map<String, Type> parameters = new LinkedHashMap<>();
    for (Parameter parameter : executable.getParameters()) {
      String meaning = Vocabulary.meaning(executable.getDeclaringClass(), parameter.getName());
      parameters.put(
          parameter.getName(), new Type(Type.of(parameter.getType()).raw(), null, meaning));
    }
    return parameters;
  }

  private static String signature(String name, Collection<String> parameters) {
    return name + "( " + String.join(", ", parameters) + " )";
  }

  private String signature() {
    return signature(type.name(), parameters.keySet());
  }

  private void check(ExpressionChecker expressions, List<Expression> values) {
    Map<String, Type> given = new LinkedHashMap<>();
    for (String name : parameters.keySet()) {
      Expression value = values.get(arguments.size());
      arguments.put(name, value);
      given.put(name, expressions.operand(value));
    }
    call.setData(ARGUMENTS, arguments);
    checkSwappedNames(given);
    given.forEach((name, actual) -> rule.attempt(() -> "", () -> checkArgument(name, actual)));
    Expression first = arguments.getOrDefault("first", arguments.get("dependent"));
    Expression other = arguments.getOrDefault("then", arguments.get("primary"));
    if (type.declared() == null
        && first != null
        && other != null
        && source(first).equals(source(other))) {
      throw mistake(
          call, "'%s' relates '%s' to itself; specify two different resources", type.name(), first);
    }
  }

  private void checkSwappedNames(Map<String, Type> given) {
    List<String> swapped = new ArrayList<>();
    given.forEach(
        (name, actual) -> {
          String wanted = parameters.get(name).meaning();
          if (wanted != null && actual.meaning() != null && !wanted.equals(actual.meaning())) {
            swapped.add(
                "passes the %s name '%s' where '%s' expects a %s; write %s"
                    .formatted(
                        actual.meaning(),
                        source(arguments.get(name)),
                        type.name(),
                        wanted,
                        signature()));
          }
        });
    if (swapped.size() > 1) {
      throw mistake(call, "%s", swapped.get(0));
    }
    swapped.forEach(each -> rule.warn(ParsedPolicy.line(call), "%s", each));
  }

  private void checkArgument(String name, Type actual) {
    Expression value = arguments.get(name);
    Type wanted = parameters.get(name);
    if (actual.is(Kind.NULL) && type.declared() == null) {
      throw mistake(
          value, "the %1$s of '%2$s' must not be null; specify the %1$s", name, type.name());
    }
    if (wanted.is(Kind.NUMBER)) {
      Concatenations.rejectAsNumber(value);
    }
    if (!actual.fits(wanted)) {
      throw mistake(
          value,
          "the %s of '%s' must be %s, but '%s' is %s; %s",
          name,
          type.name(),
          wanted,
          value,
          actual,
          remedy(wanted, value, actual));
    }
    for (Expression alternative :
        type.declared() == null ? Expressions.alternatives(value) : List.<Expression>of()) {
      rule.refer(wanted.meaning(), alternative);
      if (name.equals("resource")
          && (type.raw() == PromotionPreference.class || type.raw() == PromotionVeto.class)) {
        rule.refer(NameKind.PROMOTABLE_RESOURCE, alternative);
      }
      if (Expressions.literal(alternative) instanceof String word) {
        checkWord(name, word, alternative);
      } else if (Expressions.literal(alternative) instanceof BigDecimal number) {
        checkNumber(name, number, alternative);
      }
    }
  }

  /** Returns the suggested fix for a value of the wrong type. */
  private String remedy(Type wanted, Expression value, Type actual) {
    Object literal = Expressions.literal(value);
    if (actual.is(Kind.FACT) && !wanted.is(Kind.FACT)) {
      return actual.fields().stream()
          .filter(field -> actual.field(field).equals(wanted))
          .findFirst()
          .map(field -> "write " + source(value) + "." + field)
          .orElse("pass one of its fields");
    } else if (wanted.is(Kind.NUMBER)) {
      return literal instanceof String text
          ? Expressions.asNumber(text)
          : actual.is(Kind.TEXT)
              ? "write number( " + source(value) + ", 0 )"
              : "write a number, such as 100";
    } else if (wanted.is(Kind.TEXT)) {
      return literal != null ? "write " + signature() : "write \"\" + " + source(value);
    } else if (wanted.is(Kind.ENUM)) {
      List<String> constants = wanted.constants();
      return "write "
          + wanted.name()
          + "."
          + WordSuggester.of(String.valueOf(Expressions.constant(value)), constants)
              .orElse(constants.get(0));
    }
    return wanted.is(Kind.MAP) ? "write Map.of( $node, 100 )" : "pass " + wanted;
  }

  private void checkWord(String name, String word, Expression place) {
    List<String> words = AllowedValues.of(AllowedValues.key(type.raw(), name), true);
    if (words != null && words.stream().noneMatch(word::equalsIgnoreCase)) {
      String remedy = WordSuggester.proposal(word, words, "use one of " + String.join(" ", words));
      throw mistake(
          place,
          "invalid %s '%s' for '%s'; %s",
          name.equals("onFail") ? "on-fail" : name,
          word,
          type.name(),
          remedy);
    }
  }

  private void checkNumber(String name, BigDecimal number, Expression place) {
    if (number.signum() < 0
        && AllowedValues.NON_NEGATIVE.contains(AllowedValues.key(type.raw(), name))) {
      throw mistake(
          place,
          "the %s of '%s' must not be negative, but is %s; use 0 or more",
          name,
          type.name(),
          number);
    }
    if (number.scale() > 0) {
      throw mistake(
          place,
          "the %s of '%s' must be an integer, but is %s; write %s",
          name,
          type.name(),
          number,
          number.toBigInteger());
    }
    if (name.equals("score") && number.abs().doubleValue() > INFINITY) {
      throw mistake(
          place,
          "score '%s' is out of range; use -1000000 (-INFINITY) to 1000000 (INFINITY)",
          number);
    }
  }
}
