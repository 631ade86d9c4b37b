package io.rulemaker.rules.language;

import io.rulemaker.rules.demand.CapacityDemand;
import io.rulemaker.rules.demand.FailureLimit;
import io.rulemaker.rules.demand.OrderDemand;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Type-checks and compiles conclusions. Each argument must have the right type and be in range. */
final class ConclusionCompiler {
  private static final long INFINITY = 1_000_000;

  /** Parameters that must not be negative. */
  private static final List<String> NON_NEGATIVE_PARAMETERS =
      List.of(
          AllowedValues.word(FailureLimit.class, "threshold"),
          AllowedValues.word(CapacityDemand.class, "amount"));

  private final TypeResolver vocabulary;
  private final ExpressionCompiler expressions;
  private final BiConsumer<Integer, String> warnings;

  ConclusionCompiler(
      TypeResolver vocabulary,
      ExpressionCompiler expressions,
      BiConsumer<Integer, String> warnings) {
    this.vocabulary = vocabulary;
    this.expressions = expressions;
    this.warnings = warnings;
  }

  /** Compiles a conclusion. It evaluates to null if a required argument is missing. */
  CompiledExpression compile(Conclusion conclusion, Scope scope, Frame frame) {
    New made = conclusion.demand();
    boolean builtIn = vocabulary.ofBuiltInRules();
    int dot = made.type().lastIndexOf('.');
    Class<?> owner = dot > 0 ? vocabulary.find(made.type().substring(0, dot)) : null;
    Class<?> type =
        owner != null && owner.isRecord()
            ? owner
            : vocabulary.record(made.type(), "conclusion", made.line());
    if (Vocabulary.FACTS.contains(type)) {
      throw new Refusal(
          made.line(),
          "'"
              + made.type()
              + "' is a fact and cannot be inserted; insert one of "
              + String.join(
                  ", ", Vocabulary.CONCLUSION_TYPES.stream().map(Class::getSimpleName).toList()));
    }
    if (!builtIn && !Vocabulary.CONCLUSION_TYPES.contains(type)) {
      warnings.accept(
          made.line(),
          "inserts '"
              + made.type()
              + "', which is ignored in custom rules; see docs/reference/vocabulary.md for"
              + " the supported conclusions");
    }
    Executable constructor =
        builtIn || owner != null ? ofBuiltInRules(type, made) : constructor(type, made);
    List<CompiledExpression> values = new ArrayList<>();
    for (int i = 0; i < made.arguments().size(); i++) {
      values.add(expressions.compile(made.arguments().get(i), scope, frame));
    }
    checkNames(type, constructor, made, values);
    CompiledExpression.Body[] bodies = new CompiledExpression.Body[values.size()];
    for (int i = 0; i < bodies.length; i++) {
      Expression value = made.arguments().get(i);
      Frame own = new Frame();
      expressions.compile(value, scope, own);
      int[] places = Arrays.stream(own.variables()).mapToInt(frame::place).toArray();
      CompiledExpression.Body body = argument(type, constructor, i, value, values.get(i));
      bodies[i] = facts -> evaluateArgument(places, body, facts);
    }
    return new CompiledExpression(
        new Type(type, null), facts -> make(constructor, bodies, builtIn, facts));
  }

  /**
   * Evaluates an argument of a conclusion. On failure, the error identifies the facts that the
   * argument uses.
   */
  private static Object evaluateArgument(
      int[] places, CompiledExpression.Body body, Object[] facts) {
    try {
      return body.of(facts);
    } catch (Fault fault) {
      throw new Fault(fault.getMessage(), places);
    }
  }

  /**
   * Finds the factory method of a record, such as {@code QuorumVerdict.run()}, falling back to a
   * constructor.
   */
  private static Executable ofBuiltInRules(Class<?> type, New made) {
    String name = made.type().substring(made.type().lastIndexOf('.') + 1);
    return Arrays.stream(type.getMethods())
        .filter(each -> Modifier.isStatic(each.getModifiers()))
        .filter(each -> each.getName().equals(name) && each.getReturnType() == type)
        .filter(each -> each.getParameterCount() == made.arguments().size())
        .<Executable>map(each -> each)
        .findFirst()
        .orElseGet(() -> constructor(type, made));
  }

  private static Executable constructor(Class<?> type, New made) {
    List<Constructor<?>> all = List.of(type.getConstructors());
    return all.stream()
        .filter(each -> each.getParameterCount() == made.arguments().size())
        .findFirst()
        .orElseThrow(
            () ->
                new Refusal(
                    made.line(),
                    "wrong number of arguments ("
                        + made.arguments().size()
                        + ") for '"
                        + made.type()
                        + "'; write "
                        + String.join(
                            " or ",
                            all.stream()
                                .sorted(
                                    java.util.Comparator.comparing(Constructor::getParameterCount))
                                .map(each -> made.type() + names(each))
                                .toList())));
  }

  private static String names(Executable constructor) {
    return "( "
        + String.join(
            ", ", Arrays.stream(constructor.getParameters()).map(Parameter::getName).toList())
        + " )";
  }

  private void checkNames(
      Class<?> type, Executable constructor, New made, List<CompiledExpression> values) {
    List<String> exchanged = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      String wanted = TypeResolver.meaning(type, constructor.getParameters()[i].getName());
      String given = values.get(i).type().meaning();
      if (wanted != null && given != null && !wanted.equals(given)) {
        exchanged.add(
            "passes the "
                + given
                + " name '"
                + ExpressionFormatter.shown(made.arguments().get(i))
                + "' where '"
                + made.type()
                + "' expects a "
                + wanted);
      }
    }
    String remedy = "; write " + made.type() + names(constructor);
    if (exchanged.size() > 1) {
      throw new Refusal(made.line(), exchanged.get(0) + remedy);
    }
    exchanged.forEach(each -> warnings.accept(made.line(), each + remedy));
    if ((type == OrderDemand.class || type == ColocationPreference.class)) {
      Expression first = made.arguments().get(0);
      Expression other = made.arguments().get(made.arguments().size() == 5 ? 2 : 1);
      if (ExpressionFormatter.shown(first).equals(ExpressionFormatter.shown(other))) {
        throw new Refusal(
            made.line(),
            "'"
                + made.type()
                + "' relates '"
                + ExpressionFormatter.shown(first)
                + "' to itself; specify two different resources");
      }
    }
  }

  private CompiledExpression.Body argument(
      Class<?> type,
      Executable constructor,
      int place,
      Expression expression,
      CompiledExpression code) {
    Parameter parameter = constructor.getParameters()[place];
    Type wanted = Type.of(parameter.getType(), null);
    String name = parameter.getName();
    if (code.type().is(Type.NULL)) {
      throw new Refusal(
          expression.line(),
          "the "
              + name
              + " of '"
              + type.getSimpleName()
              + "' must not be null; specify the "
              + name);
    }
    if (!code.type().fits(wanted)) {
      throw new Refusal(
          expression.line(),
          "the "
              + name
              + " of '"
              + type.getSimpleName()
              + "' must be "
              + wanted
              + ", but '"
              + ExpressionFormatter.shown(expression)
              + "' is "
              + code.type()
              + "; "
              + remedy(type, constructor, name, wanted, expression, code));
    }
    if (expression instanceof Literal literal) {
      String wrong = wrong(type, name, literal.value(), true);
      if (wrong != null) {
        throw new Refusal(expression.line(), wrong);
      }
    }
    List<String> words = AllowedValues.USER_RULE_VALUES.get(AllowedValues.word(type, name));
    return facts -> {
      Object value = code.value(facts);
      if (value == null) {
        return null;
      }
      String wrong = wrong(type, name, value, false);
      if (wrong != null) {
        throw new Fault(wrong);
      }
      return words == null
          ? convertArgument(value, parameter.getType(), name)
          : known(words, value);
    };
  }

  /** Returns the suggested fix for a value of the wrong type. */
  private static String remedy(
      Class<?> type,
      Executable constructor,
      String name,
      Type wanted,
      Expression expression,
      CompiledExpression code) {
    String shown = ExpressionFormatter.shown(expression);
    if (code.type().raw().isRecord()) {
      return "write " + shown + "." + TypeResolver.componentFor(code.type().raw(), type, name);
    } else if (wanted.is(Type.NUMBER)) {
      boolean text = code.type().is(Type.TEXT);
      return text && expression instanceof Literal literal
          ? ForeignSyntax.number(literal.value())
          : text ? "write number( " + shown + ", 0 )" : "write a number, such as 100";
    } else if (wanted.is(Type.TEXT)) {
      return expression instanceof Literal
          ? "write " + type.getSimpleName() + names(constructor)
          : "write \"\" + " + shown;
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
   * Returns an error message for an invalid value, or null if it is valid. Unlike literal scores,
   * computed scores may exceed infinity.
   */
  private static String wrong(Class<?> type, String name, Object value, boolean written) {
    String word = AllowedValues.word(type, name);
    List<String> words = AllowedValues.of(word, written);
    if (words != null && words.stream().noneMatch(value.toString()::equalsIgnoreCase)) {
      return "invalid "
          + (name.equals("onFail") ? "on-fail" : name)
          + " '"
          + PolicyStrings.shortened(value.toString())
          + "' for '"
          + type.getSimpleName()
          + "'; "
          + WordSuggester.proposal(
              value.toString(), words, "use one of " + String.join(" ", words));
    }
    if (value instanceof Number number) {
      if (NON_NEGATIVE_PARAMETERS.contains(word) && number.doubleValue() < 0) {
        return "the "
            + name
            + " of '"
            + type.getSimpleName()
            + "' must not be negative, but is "
            + number
            + "; use 0 or more";
      }
      if (written && !Numbers.whole(number)) {
        return "the "
            + name
            + " of '"
            + type.getSimpleName()
            + "' must be an integer, but is "
            + number
            + "; write "
            + number.longValue();
      }
      if (written && name.equals("score") && Math.abs(number.doubleValue()) > INFINITY) {
        return "score '"
            + number
            + "' is out of range; use -1000000 (-INFINITY) to 1000000 (INFINITY)";
      }
    }
    return null;
  }

  /** Returns the canonical spelling of an allowed value, matched case-insensitively. */
  private static String known(List<String> words, Object value) {
    return words.stream().filter(value.toString()::equalsIgnoreCase).findFirst().orElseThrow();
  }

  private static Object convertArgument(Object value, Class<?> type, String name) {
    if (type == int.class || type == Integer.class) {
      return whole((Number) value, name.equals("score") ? INFINITY : Integer.MAX_VALUE);
    }
    if (type == long.class || type == Long.class) {
      return ((Number) value).longValue();
    }
    if (value instanceof Map<?, ?> map) {
      Map<String, Integer> scores = new LinkedHashMap<>();
      map.forEach(
          (key, score) -> {
            if (!(key instanceof String) || !(score instanceof Number)) {
              throw new Fault(
                  "invalid map entry '"
                      + key
                      + " = "
                      + score
                      + "'; expected a node name and a score");
            }
            scores.put((String) key, whole((Number) score, INFINITY));
          });
      return Map.copyOf(scores);
    }
    if (!Type.of(value.getClass(), null).fits(Type.of(type, null))) {
      throw new Fault(
          "invalid "
              + name
              + " '"
              + PolicyStrings.shortened(value.toString())
              + "'; pass a value of the declared type");
    }
    return value instanceof String text
        ? PolicyStrings.printable(text)
        : value; // sanitized because it appears in logs
  }

  private static int whole(Number number, long bound) {
    return (int) Math.max(-bound, Math.min(bound, number.longValue()));
  }

  /**
   * Instantiates a conclusion, or returns null if a required argument is missing.
   *
   * @param partial whether non-primitive arguments may be null, as in built-in rules
   */
  private static Object make(
      Executable constructor,
      CompiledExpression.Body[] arguments,
      boolean partial,
      Object[] facts) {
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
      throw new Fault(e.getCause().getMessage());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot create a conclusion with " + constructor, e);
    }
  }
}
