package io.rulemaker.rules.language;

import static io.rulemaker.rules.language.ExpressionFormatter.sourceOf;

import io.rulemaker.rules.check.WordSuggester;
import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Call;
import io.rulemaker.rules.language.Syntax.Cast;
import io.rulemaker.rules.language.Syntax.Choice;
import io.rulemaker.rules.language.Syntax.Element;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Literal;
import io.rulemaker.rules.language.Syntax.Member;
import io.rulemaker.rules.language.Syntax.Name;
import io.rulemaker.rules.language.Syntax.New;
import io.rulemaker.rules.language.Syntax.Unary;
import io.rulemaker.rules.language.Syntax.Values;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;

/** Type-checks the expressions of one rule against the vocabulary and compiles them. */
final class ExpressionCompiler {
  /** The maximum number of terms in an expression, which bounds compile time. */
  private static final int MAX_PARTS = 2000;

  private static final int MAX_DEPTH = 300;

  private final TypeResolver vocabulary;
  private final CallCompiler calls;
  private final ComparisonCompiler comparisonCompiler;
  private final ArithmeticCompiler arithmeticCompiler;

  /** The number of terms in the current expression, after its variables are expanded. */
  private int parts;

  private int depth;

  /**
   * Creates a compiler for the expressions of one rule.
   *
   * @param guarded whether the rule validates strings before it uses them as numbers
   * @param warnings receives each warning with its line number
   */
  ExpressionCompiler(
      TypeResolver vocabulary, boolean guarded, BiConsumer<Integer, String> warnings) {
    this.vocabulary = vocabulary;
    this.calls = new CallCompiler(this, guarded, warnings);
    this.comparisonCompiler = new ComparisonCompiler(this, calls, warnings);
    this.arithmeticCompiler = new ArithmeticCompiler(this, warnings);
  }

  /** Compiles a condition, which must be boolean. */
  CompiledExpression condition(Expression expression, Scope scope, Frame frame) {
    CompiledExpression code = compile(expression, scope, frame);
    if (!code.type().fits(Type.BOOLEAN)) {
      throw new Diagnostic(
          expression.line(),
          "expected a boolean condition, but '%s' is %s; %s"
              .formatted(
                  sourceOf(expression), code.type(), comparison(expression, code.type(), scope)));
    }
    return code;
  }

  /** Suggests a comparison for a non-boolean value that is used as a condition. */
  private static String comparison(Expression expression, Type type, Scope scope) {
    Class<?> subject =
        scope.subject() == null ? Object.class : scope.subject().in(new Frame()).type().raw();
    if (type.is(Type.NUMBER)) {
      return "add a comparison, such as " + sourceOf(expression) + " > 0";
    }
    if (type.meaning() != null && subject.isRecord()) {
      for (String component : TypeResolver.components(subject)) {
        if (type.meaning().equals(TypeResolver.meaning(subject, component))
            && !sourceOf(expression).equals(component)) {
          return "write " + component + " == " + sourceOf(expression);
        }
      }
    }
    return "add a comparison";
  }

  /**
   * Compiles an expression.
   *
   * @throws Diagnostic if it uses an unknown name or incompatible types
   */
  CompiledExpression compile(Expression expression, Scope scope, Frame frame) {
    parts = depth == 0 ? 1 : parts + 1;
    if (parts > MAX_PARTS || depth > MAX_DEPTH) {
      throw new Diagnostic(
          expression.line(),
          "expression is too complex: more than "
              + (parts > MAX_PARTS ? MAX_PARTS : MAX_DEPTH)
              + " terms after expanding its variables; split it into several conditions or rules");
    }
    depth++;
    try {
      return dispatch(expression, scope, frame);
    } finally {
      depth--;
    }
  }

  private CompiledExpression dispatch(Expression expression, Scope scope, Frame frame) {
    if (expression instanceof Literal literal) {
      return CompiledExpression.constant(typeOf(literal.value()), literal.value());
    } else if (expression instanceof Name name) {
      return name(name, scope, frame);
    } else if (expression instanceof Member member) {
      return member(member, scope, frame);
    } else if (expression instanceof Call call) {
      return calls.call(call, scope, frame);
    } else if (expression instanceof Binary binary) {
      return binary(binary, scope, frame);
    } else if (expression instanceof Unary unary) {
      return unary(unary, scope, frame);
    } else if (expression instanceof Choice choice) {
      return choice(choice, scope, frame);
    } else if (expression instanceof Element element) {
      return element(element, scope, frame);
    } else if (expression instanceof Values values) {
      if (values.values().stream().allMatch(Literal.class::isInstance)) {
        List<Object> all = new ArrayList<>();
        values.values().forEach(value -> all.add(((Literal) value).value()));
        return CompiledExpression.constant(Type.LIST, all);
      }
      List<CompiledExpression> all =
          values.values().stream().map(value -> compile(value, scope, frame)).toList();
      return new CompiledExpression(
          Type.LIST, facts -> all.stream().map(each -> each.value(facts)).toList());
    } else if (expression instanceof Cast cast) {
      return cast(cast, scope, frame);
    }
    New creation = (New) expression;
    throw new Diagnostic(
        creation.line(),
        "'new " + creation.type() + "' is not allowed in a condition; move it after 'then'");
  }

  private CompiledExpression element(Element element, Scope scope, Frame frame) {
    CompiledExpression of = compile(element.of(), scope, frame);
    CompiledExpression key = compile(element.key(), scope, frame);
    boolean list = of.type().fits(Type.LIST) && key.type().fits(Type.NUMBER);
    if (!list && !of.type().fits(Type.MAP)) {
      throw new Diagnostic(
          element.line(),
          "cannot index '%s' (%s) with '%s'; use a dot to access a field"
              .formatted(sourceOf(element.of()), of.type(), sourceOf(element.key())));
    }
    return new CompiledExpression(
        Type.ANY, facts -> Functions.element(of.value(facts), key.value(facts)));
  }

  static Type typeOf(Object value) {
    return value == null ? Type.NULL : Type.of(value.getClass(), null);
  }

  private CompiledExpression name(Name name, Scope scope, Frame frame) {
    Scope.Definition known = scope.find(name.name());
    if (known != null) {
      return known.in(frame);
    }
    if (scope.subject() != null) {
      CompiledExpression subject = scope.subject().in(frame);
      if (name.name().equals("this")) {
        return subject;
      }
      CompiledExpression part = MemberAccessCompiler.part(subject, name.name());
      if (part != null) {
        return part;
      }
    }
    throw UnknownNames.diagnose(name, scope);
  }

  private CompiledExpression member(Member member, Scope scope, Frame frame) {
    String path = path(member.of(), scope);
    if (path != null) {
      return constant(member, path);
    }
    CompiledExpression of = compile(member.of(), scope, frame);
    CompiledExpression part = MemberAccessCompiler.part(of, member.name());
    if (part == null) {
      List<String> fields =
          of.type().raw().isRecord()
              ? TypeResolver.components(of.type().raw())
              : Functions.names(MemberAccessCompiler.kind(of.type()) + ".");
      String remedy =
          WordSuggester.proposal(member.name(), fields, "see docs/reference/policies.md");
      throw new Diagnostic(
          member.line(),
          "'%s' has no field '%s'; %s".formatted(sourceOf(member.of()), member.name(), remedy));
    }
    return part;
  }

  /**
   * Returns the expression as a dotted type name, or null if it starts with a variable or field.
   */
  static String path(Expression expression, Scope scope) {
    if (expression instanceof Name name) {
      boolean known =
          scope.find(name.name()) != null
              || name.name().equals("this")
              || scope.subject() != null
                  && MemberAccessCompiler.part(scope.subject().in(new Frame()), name.name())
                      != null;
      return known || name.name().startsWith("$") ? null : name.name();
    }
    if (expression instanceof Member member) {
      String path = path(member.of(), scope);
      return path == null ? null : path + "." + member.name();
    }
    return null;
  }

  private CompiledExpression constant(Member member, String path) {
    Class<?> type = vocabulary.find(path);
    if (path.matches("Integer|Long") && member.name().matches("MAX_VALUE|MIN_VALUE")) {
      return CompiledExpression.constant(
          Type.NUMBER, member.name().startsWith("MAX") ? 1000000L : -1000000L);
    }
    if (type != null && type.isEnum()) {
      return CompiledExpression.constant(
          new Type(type, null), constant(type, member.name(), member.line()));
    }
    if (type != null) {
      for (Field field : type.getFields()) {
        if (field.getName().equals(member.name())) {
          try {
            Object value = field.get(null);
            return CompiledExpression.constant(typeOf(value), value);
          } catch (IllegalAccessException e) {
            throw new IllegalStateException("Cannot access a vocabulary constant", e);
          }
        }
      }
    }
    String word = path + "." + member.name();
    if (type == null && Character.isLowerCase(path.charAt(0)) && !path.contains(".")) {
      throw new Diagnostic(
          member.line(), "undefined variable '" + path + "'; bind it in an earlier condition");
    }
    String remedy =
        type == null ? vocabulary.suggestCorrection(path) : "see docs/reference/vocabulary.md";
    throw new Diagnostic(member.line(), "unknown type or constant '" + word + "'; " + remedy);
  }

  static Object constant(Class<?> type, String name, int line) {
    List<String> names =
        Arrays.stream(type.getEnumConstants()).map(each -> ((Enum<?>) each).name()).toList();
    int at = names.indexOf(name);
    if (at >= 0) {
      return type.getEnumConstants()[at];
    }
    // Suggest the current name for a legacy role name.
    Map<String, String> legacyRoles = Map.of("MASTER", "PROMOTED", "SLAVE", "UNPROMOTED");
    String intended = legacyRoles.getOrDefault(name.toUpperCase(Locale.ROOT), name);
    String remedy =
        WordSuggester.proposal(intended, names, "available constants: " + String.join(", ", names));
    throw new Diagnostic(
        line, "'" + type.getSimpleName() + "' has no constant '" + name + "'; " + remedy);
  }

  private CompiledExpression cast(Cast cast, Scope scope, Frame frame) {
    CompiledExpression of = compile(cast.of(), scope, frame);
    if (cast.type().equals("String") != of.type().is(Type.TEXT) && !of.type().is(Type.ANY)) {
      throw new Diagnostic(
          cast.line(),
          "cannot cast '%s' (%s) to %s; use number( … ) to convert a string to a number"
              .formatted(sourceOf(cast.of()), of.type(), cast.type()));
    }
    return cast.type().matches("int|long|short")
        ? new CompiledExpression(
            Type.NUMBER,
            facts -> of.value(facts) instanceof Number number ? number.longValue() : null)
        : of;
  }

  private CompiledExpression choice(Choice choice, Scope scope, Frame frame) {
    CompiledExpression condition = condition(choice.condition(), scope, frame);
    CompiledExpression yes = compile(choice.yes(), scope, frame);
    CompiledExpression no = compile(choice.no(), scope, frame);
    return new CompiledExpression(
        commonType(yes.type(), no.type()),
        facts -> {
          Object value = condition.value(facts);
          return value == null ? null : (Boolean) value ? yes.value(facts) : no.value(facts);
        });
  }

  private static Type commonType(Type a, Type b) {
    return a.equals(b) ? a : a.is(b) ? new Type(a.raw(), null) : Type.ANY;
  }

  private CompiledExpression unary(Unary unary, Scope scope, Frame frame) {
    if (unary.operator().equals("-")) {
      CompiledExpression of = arithmeticCompiler.number(unary.of(), scope, frame, "-");
      return new CompiledExpression(
          Type.NUMBER,
          facts -> of.value(facts) instanceof Number number ? Numbers.negate(number) : null);
    }
    CompiledExpression of = condition(unary.of(), scope, frame);
    if (unary.operator().equals("untrue")) {
      return new CompiledExpression(Type.BOOLEAN, facts -> !Boolean.TRUE.equals(of.value(facts)));
    }
    return new CompiledExpression(
        Type.BOOLEAN, facts -> of.value(facts) instanceof Boolean value ? !value : null);
  }

  private CompiledExpression binary(Binary binary, Scope scope, Frame frame) {
    return switch (binary.operator()) {
      case "&&", "||" -> logical(binary, scope, frame);
      case "+", "-", "*", "/", "%" -> arithmeticCompiler.arithmetic(binary, scope, frame);
      default -> comparisonCompiler.comparison(binary, scope, frame);
    };
  }

  private CompiledExpression logical(Binary binary, Scope scope, Frame frame) {
    CompiledExpression left = condition(binary.left(), scope, frame);
    CompiledExpression right = condition(binary.right(), scope, frame);
    // One operand of "or" or "and" can determine the result even if the other is missing.
    Boolean deciding = binary.operator().equals("||");
    return new CompiledExpression(
        Type.BOOLEAN,
        facts -> {
          Object first = left.value(facts);
          if (deciding.equals(first)) {
            return deciding;
          }
          Object second = right.value(facts);
          return deciding.equals(second) ? deciding : first == null ? null : second;
        });
  }
}
