package io.rulemaker.rules.language;

import static io.rulemaker.rules.language.ExpressionFormatter.sourceOf;
import static io.rulemaker.rules.language.Numbers.INFINITY;

import io.rulemaker.rules.check.AllowedValues;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.check.WordSuggester;
import io.rulemaker.rules.demand.CapacityDemand;
import io.rulemaker.rules.demand.FailureLimit;
import io.rulemaker.rules.demand.OrderDemand;
import io.rulemaker.rules.language.CompiledExpression.Body;
import io.rulemaker.rules.language.Syntax.Conclusion;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Literal;
import io.rulemaker.rules.language.Syntax.New;
import io.rulemaker.rules.place.ColocationPreference;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Type-checks and compiles conclusions. Each argument must have the right type and be in range. */
record ConclusionCompiler(
    TypeResolver vocabulary, ExpressionCompiler expressions, BiConsumer<Integer, String> warnings) {

  /** Parameters that must not be negative. */
  private static final List<String> NON_NEGATIVE_PARAMETERS =
      List.of(
          AllowedValues.key(FailureLimit.class, "threshold"),
          AllowedValues.key(CapacityDemand.class, "amount"));

  /**
   * Compiles a conclusion. The compiled expression evaluates to null if a required argument is
   * missing.
   */
  CompiledExpression compile(Conclusion conclusion, Scope scope, Frame frame) {
    New call = conclusion.call();
    boolean builtIn = vocabulary.ofBuiltInRules();
    int dot = call.type().lastIndexOf('.');
    Class<?> owner = dot > 0 ? vocabulary.find(call.type().substring(0, dot)) : null;
    Class<?> type =
        owner != null && owner.isRecord()
            ? owner
            : vocabulary.record(call.type(), "conclusion", call.line());
    if (Vocabulary.FACTS.contains(type)) {
      String allowed =
          String.join(
              ", ", Vocabulary.CONCLUSION_TYPES.stream().map(Class::getSimpleName).toList());
      throw new Diagnostic(
          call.line(),
          "'%s' is a fact and cannot be inserted; insert one of %s"
              .formatted(call.type(), allowed));
    }
    if (!builtIn && !Vocabulary.CONCLUSION_TYPES.contains(type)) {
      warnings.accept(
          call.line(),
          "inserts '"
              + call.type()
              + "', which is ignored in custom rules; see docs/reference/vocabulary.md for"
              + " the supported conclusions");
    }
    Executable constructor =
        builtIn || owner != null ? factoryOrConstructor(type, call) : constructor(type, call);
    List<CompiledExpression> values = new ArrayList<>();
    for (int i = 0; i < call.arguments().size(); i++) {
      values.add(expressions.compile(call.arguments().get(i), scope, frame));
    }
    checkNames(type, constructor, call, values);
    Body[] bodies = new Body[values.size()];
    for (int i = 0; i < bodies.length; i++) {
      Expression value = call.arguments().get(i);
      Frame own = new Frame();
      expressions.compile(value, scope, own);
      int[] indexes = Arrays.stream(own.variables()).mapToInt(frame::place).toArray();
      Body body = argument(type, constructor, i, value, values.get(i));
      bodies[i] = facts -> evaluateArgument(indexes, body, facts);
    }
    return new CompiledExpression(
        new Type(type, null), facts -> instantiate(constructor, bodies, builtIn, facts));
  }

  /** Evaluates an argument. On failure, the error lists only the facts that the argument uses. */
  private static Object evaluateArgument(int[] indexes, Body body, Object[] facts) {
    try {
      return body.of(facts);
    } catch (EvaluationException e) {
      throw new EvaluationException(e.getMessage(), indexes);
    }
  }

  /**
   * Finds a record's factory method, such as {@code QuorumVerdict.run()}, or else a constructor.
   */
  private static Executable factoryOrConstructor(Class<?> type, New call) {
    String name = Vocabulary.simpleName(call.type());
    return Arrays.stream(type.getMethods())
        .filter(each -> Modifier.isStatic(each.getModifiers()))
        .filter(each -> each.getName().equals(name) && each.getReturnType() == type)
        .filter(each -> each.getParameterCount() == call.arguments().size())
        .<Executable>map(each -> each)
        .findFirst()
        .orElseGet(() -> constructor(type, call));
  }

  private static Executable constructor(Class<?> type, New call) {
    for (Constructor<?> constructor : type.getConstructors()) {
      if (constructor.getParameterCount() == call.arguments().size()) {
        return constructor;
      }
    }
    String signatures =
        Arrays.stream(type.getConstructors())
            .sorted(Comparator.comparing(Constructor::getParameterCount))
            .map(each -> call.type() + parameterList(each))
            .collect(Collectors.joining(" or "));
    throw new Diagnostic(
        call.line(),
        "wrong number of arguments (%s) for '%s'; write %s"
            .formatted(call.arguments().size(), call.type(), signatures));
  }

  private static String parameterList(Executable constructor) {
    return Arrays.stream(constructor.getParameters())
        .map(Parameter::getName)
        .collect(Collectors.joining(", ", "( ", " )"));
  }

  private void checkNames(
      Class<?> type, Executable constructor, New call, List<CompiledExpression> values) {
    List<String> swapped = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      String wanted = TypeResolver.meaning(type, constructor.getParameters()[i].getName());
      String given = values.get(i).type().meaning();
      if (wanted != null && given != null && !wanted.equals(given)) {
        swapped.add(
            "passes the %s name '%s' where '%s' expects a %s"
                .formatted(given, sourceOf(call.arguments().get(i)), call.type(), wanted));
      }
    }
    String remedy = "; write " + call.type() + parameterList(constructor);
    if (swapped.size() > 1) {
      throw new Diagnostic(call.line(), swapped.get(0) + remedy);
    }
    swapped.forEach(each -> warnings.accept(call.line(), each + remedy));
    if (type == OrderDemand.class || type == ColocationPreference.class) {
      Expression first = call.arguments().get(0);
      Expression other = call.arguments().get(call.arguments().size() == 5 ? 2 : 1);
      if (sourceOf(first).equals(sourceOf(other))) {
        throw new Diagnostic(
            call.line(),
            "'%s' relates '%s' to itself; specify two different resources"
                .formatted(call.type(), sourceOf(first)));
      }
    }
  }

  private Body argument(
      Class<?> type,
      Executable constructor,
      int place,
      Expression expression,
      CompiledExpression code) {
    Parameter parameter = constructor.getParameters()[place];
    Type wanted = Type.of(parameter.getType(), null);
    String name = parameter.getName();
    String subject = "the " + name + " of '" + type.getSimpleName() + "'";
    if (code.type().is(Type.NULL)) {
      throw new Diagnostic(expression.line(), subject + " must not be null; specify the " + name);
    }
    if (!code.type().fits(wanted)) {
      String remedy = remedy(type, constructor, name, wanted, expression, code.type());
      throw new Diagnostic(
          expression.line(),
          "%s must be %s, but '%s' is %s; %s"
              .formatted(subject, wanted, sourceOf(expression), code.type(), remedy));
    }
    if (expression instanceof Literal literal) {
      String error = validate(type, name, literal.value(), true);
      if (error != null) {
        throw new Diagnostic(expression.line(), error);
      }
    }
    List<String> words = AllowedValues.USER_RULE_VALUES.get(AllowedValues.key(type, name));
    return facts -> {
      Object value = code.value(facts);
      if (value == null) {
        return null;
      }
      String error = validate(type, name, value, false);
      if (error != null) {
        throw new EvaluationException(error);
      }
      return words == null
          ? convertArgument(value, parameter.getType(), name)
          : canonical(words, value);
    };
  }

  /** Returns the suggested fix for a value of the wrong type. */
  private static String remedy(
      Class<?> type,
      Executable constructor,
      String name,
      Type wanted,
      Expression expression,
      Type actual) {
    String source = sourceOf(expression);
    if (actual.raw().isRecord()) {
      return "write " + source + "." + TypeResolver.componentFor(actual.raw(), type, name);
    } else if (wanted.is(Type.NUMBER)) {
      boolean text = actual.is(Type.TEXT);
      return text && expression instanceof Literal literal
          ? ForeignSyntax.number(literal.value())
          : text ? "write number( " + source + ", 0 )" : "write a number, such as 100";
    } else if (wanted.is(Type.TEXT)) {
      return expression instanceof Literal
          ? "write " + type.getSimpleName() + parameterList(constructor)
          : "write \"\" + " + source;
    } else if (wanted.raw().isEnum()) {
      List<String> words =
          Arrays.stream(wanted.raw().getEnumConstants()).map(Object::toString).toList();
      String given = expression instanceof Literal literal ? "" + literal.value() : "";
      String word = WordSuggester.of(given, words).orElse(words.get(0));
      return "write " + wanted.raw().getSimpleName() + "." + word;
    }
    return wanted.is(Type.MAP) ? "write Map.of( $node, 100 )" : "pass " + wanted;
  }

  /**
   * Returns an error message for an invalid value, or null if it is valid. Only literal scores are
   * range-checked; computed scores are clamped later.
   */
  private static String validate(Class<?> type, String name, Object value, boolean literal) {
    String word = AllowedValues.key(type, name);
    List<String> words = AllowedValues.of(word, literal);
    if (words != null && words.stream().noneMatch(value.toString()::equalsIgnoreCase)) {
      String text = value.toString();
      String label = name.equals("onFail") ? "on-fail" : name;
      String remedy = WordSuggester.proposal(text, words, "use one of " + String.join(" ", words));
      return "invalid %s '%s' for '%s'; %s"
          .formatted(label, PolicyStrings.abbreviate(text), type.getSimpleName(), remedy);
    }
    if (value instanceof Number number) {
      if (NON_NEGATIVE_PARAMETERS.contains(word) && number.doubleValue() < 0) {
        return "the %s of '%s' must not be negative, but is %s; use 0 or more"
            .formatted(name, type.getSimpleName(), number);
      }
      if (literal && !Numbers.whole(number)) {
        return "the %s of '%s' must be an integer, but is %s; write %s"
            .formatted(name, type.getSimpleName(), number, number.longValue());
      }
      if (literal && name.equals("score") && Math.abs(number.doubleValue()) > INFINITY) {
        return "score '"
            + number
            + "' is out of range; use -1000000 (-INFINITY) to 1000000 (INFINITY)";
      }
    }
    return null;
  }

  /** Returns the canonical spelling of an allowed value, matched case-insensitively. */
  private static String canonical(List<String> words, Object value) {
    return words.stream().filter(value.toString()::equalsIgnoreCase).findFirst().orElseThrow();
  }

  private static Object convertArgument(Object value, Class<?> type, String name) {
    if (type == int.class || type == Integer.class) {
      return clamp((Number) value, name.equals("score") ? INFINITY : Integer.MAX_VALUE);
    }
    if (type == long.class || type == Long.class) {
      return ((Number) value).longValue();
    }
    if (value instanceof Map<?, ?> map) {
      Map<String, Integer> scores = new LinkedHashMap<>();
      map.forEach(
          (key, score) -> {
            if (!(key instanceof String) || !(score instanceof Number)) {
              throw new EvaluationException(
                  "invalid map entry '%s = %s'; expected a node name and a score"
                      .formatted(key, score));
            }
            scores.put((String) key, clamp((Number) score, INFINITY));
          });
      return Map.copyOf(scores);
    }
    if (!Type.of(value.getClass(), null).fits(Type.of(type, null))) {
      throw new EvaluationException(
          "invalid %s '%s'; pass a value of the declared type"
              .formatted(name, PolicyStrings.abbreviate(value.toString())));
    }
    // Strings are sanitized because they appear in logs.
    return value instanceof String text ? PolicyStrings.printable(text) : value;
  }

  private static int clamp(Number number, long bound) {
    return (int) Math.max(-bound, Math.min(bound, number.longValue()));
  }

  /**
   * Instantiates a conclusion, or returns null if a required argument is missing.
   *
   * @param partial whether non-primitive arguments may be null, as in built-in rules
   */
  private static Object instantiate(
      Executable constructor, Body[] arguments, boolean partial, Object[] facts) {
    Object[] values = new Object[arguments.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = arguments[i].of(facts);
      if (values[i] == null
          && (!partial || constructor.getParameters()[i].getType().isPrimitive())) {
        return null;
      }
    }
    try {
      return constructor instanceof Method function
          ? function.invoke(null, values)
          : ((Constructor<?>) constructor).newInstance(values);
    } catch (InvocationTargetException e) {
      throw new EvaluationException(e.getCause().getMessage());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot create a conclusion with " + constructor, e);
    }
  }
}
