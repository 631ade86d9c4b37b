package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.mistake;
import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.Expression;
import io.rulemaker.rules.check.Type.Kind;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.FunctionDescr;

/** Checks a call of a method or function, and infers its result type. */
record CallChecker(
    ExpressionChecker expressions, Expression call, String name, List<Expression> arguments) {

  /** Returns the result type of the call on a receiver, which can be a type name or absent. */
  Type check(Optional<Expression> receiver) {
    String typeName = receiver.map(expressions::typeName).orElse(null);
    if (typeName != null) {
      return staticMethod(typeName);
    }
    return receiver.isEmpty()
        ? function()
        : method(expressions.type(receiver.get()), receiver.get());
  }

  private Names names() {
    return expressions.rule().names;
  }

  private Type unknownResult() {
    arguments.forEach(expressions::operand);
    return Type.UNKNOWN;
  }

  private Type function() {
    for (FunctionDescr function : names().functions()) {
      if (function.getName().equals(name)) {
        checkArguments(
            name, List.of(function.getParameterTypes().stream().map(names()::type).toList()));
        return names().type(function.getReturnType());
      }
    }
    if (name.equals("number")) {
      checkArguments(name, List.of(List.of(Type.UNKNOWN), List.of(Type.UNKNOWN, Type.NUMBER)));
      if (ParsedPolicy.type(arguments.get(0)) == Boolean.class) {
        throw mistake(
            call, "'number' expects a string, not a boolean; use the boolean as a condition");
      }
      Concatenations.rejectAsNumber(arguments.get(0));
      return Type.NUMBER;
    }
    if (name.equals("compareVersions")) {
      checkArguments(name, List.of(List.of(Type.TEXT, Type.TEXT)));
      return Type.NUMBER;
    }
    if (names().ownerOfStatic(name) != null) {
      return staticMethod(names().ownerOfStatic(name).getCanonicalName());
    }
    if (ConsequenceChecker.ACTIONS.contains(name)) {
      return unknownResult();
    }
    if (expressions.scope().subject() != null) {
      return method(expressions.scope().subject(), null);
    }
    if (names().find(name) != null) {
      throw mistake(
          call, "missing 'new' before '%1$s'; write insertLogical( new %1$s( … ) );", name);
    }
    throw unknownFunction("define it with 'function'");
  }

  private Mistake unknownFunction(String fallback) {
    List<String> known = new ArrayList<>(List.of("number", "compareVersions", "insertLogical"));
    names().functions().forEach(function -> known.add(function.getName()));
    return mistake(
        call, "unknown function '%s'; %s", name, WordSuggester.proposal(name, known, fallback));
  }

  private Type staticMethod(String typeName) {
    String callee = typeName + "." + name;
    Class<?> owner = names().findClass(typeName);
    if (name.startsWith("random")) {
      throw notDeterministic(call, callee);
    }
    if (owner == null
        && names().find(typeName) == null
        && Character.isUpperCase(typeName.charAt(0))) {
      throw mistake(call, "unknown type '%s'; %s", typeName, expressions.suggestType(typeName));
    }
    if (owner == null) {
      return unknownResult();
    }
    if (owner == System.class && name.contains("Time")) {
      throw mistake(
          call,
          "function '%s' is not available in policies; match DecisionTime( $now : epochSeconds )",
          callee);
    }
    if (owner.isRecord()
        && !methods(owner).isEmpty()
        && methods(owner).get(0).getReturnType() == owner) {
      return ConclusionChecker.check(expressions, call, owner, methods(owner), arguments);
    }
    Type result = overloads(owner, typeName + ".");
    if (result.is(Kind.NUMBER)) {
      arguments.forEach(Concatenations::rejectAsNumber);
    }
    if (name.startsWith("parse")
        && result.is(Kind.NUMBER)
        && Expressions.literal(arguments.get(0)) == null
        && !isGuarded()) {
      expressions
          .rule()
          .warn(
              ParsedPolicy.line(call),
              "fails if '%s' is not numeric, such as 7.5G or n/a; use number( … ) or number( …, 0"
                  + " ) instead of '%s'",
              source(arguments.get(0)),
              callee);
    }
    return result;
  }

  static Mistake notDeterministic(Node place, String callee) {
    return mistake(
        place,
        "'%s' is not deterministic and would move resources needlessly; use a stable value, such"
            + " as $resource.hashCode()",
        callee);
  }

  /** Returns whether the rule validates its input with {@code matches}, or catches exceptions. */
  private boolean isGuarded() {
    return Stream.<Node>concat(
            Stream.of(call.findRootNode()),
            expressions.rule().matches.stream().flatMap(match -> match.tests().stream()))
        .map(Expressions::source)
        .anyMatch(code -> code.contains("matches") || code.contains("catch"));
  }

  private Type method(Type receiver, Expression written) {
    if (receiver.is(Kind.FACT) || receiver.declared() != null) {
      return methodOfFact(receiver, written);
    }
    if (name.equals("matches") && receiver.is(Kind.TEXT) && arguments.size() == 1) {
      ComparisonChecker.checkRegularExpression(arguments.get(0));
    }
    return receiver.isClosed()
            || !methods(receiver.raw()).isEmpty() && receiver.raw() != Object.class
        ? overloads(receiver.raw(), "")
        : unknownResult();
  }

  private Type methodOfFact(Type receiver, Expression written) {
    String suffix = name.replaceFirst("^(get|is|set)(?=[A-Z])", "");
    String field = Character.toLowerCase(suffix.charAt(0)) + suffix.substring(1);
    if (receiver.declared() != null && receiver.fields().contains(field)) {
      if (name.startsWith("is") && !name.equals(field)) {
        throw mistake(
            call, "'%s' has no method '%s'; did you mean 'get%s'", receiver.name(), name, suffix);
      }
      unknownResult();
      return arguments.isEmpty() ? receiver.field(field) : Type.UNKNOWN;
    }
    if (arguments.isEmpty() && receiver.fields().contains(name)) {
      return receiver.field(name);
    }
    List<String> options = options(receiver.raw());
    if (written != null && options.contains(name)) {
      return ConclusionChecker.checkOption(
          expressions, call, written, methods(receiver.raw()), arguments);
    }
    if (!methods(receiver.raw()).isEmpty()) {
      return overloads(receiver.raw(), "");
    }
    if (name.startsWith("with") && !options.isEmpty()) {
      String remedy =
          WordSuggester.proposal(name, options, "use one of " + String.join(" ", options));
      throw mistake(call, "'%s' has no option '%s'; %s", receiver.name(), name, remedy);
    }
    if (!receiver.isClosed() || receiver.is(Kind.ENUM)) {
      return unknownResult();
    }
    if (written == null) {
      throw unknownFunction(
          receiver.fields().contains(field)
              ? "use the field " + field
              : ExpressionChecker.availableFields(receiver));
    }
    String remedy =
        WordSuggester.proposal(
            field, receiver.fields(), ExpressionChecker.availableFields(receiver));
    throw mistake(call, "'%s' has no method '%s'; %s", receiver.name(), name, remedy);
  }

  /** Returns the names of the methods that return a conclusion with one option changed. */
  private static List<String> options(Class<?> type) {
    return Arrays.stream(type.getMethods())
        .filter(method -> type.isRecord() && method.getName().startsWith("with"))
        .filter(method -> method.getReturnType() == type)
        .map(Method::getName)
        .sorted()
        .toList();
  }

  private List<Method> methods(Class<?> owner) {
    return Arrays.stream(owner.getMethods())
        .filter(method -> method.getName().equals(name) && !method.isBridge())
        .sorted(Comparator.comparing(Method::toString))
        .toList();
  }

  private Type overloads(Class<?> owner, String prefix) {
    List<Method> methods = methods(owner);
    if (methods.isEmpty()) {
      List<String> known =
          Arrays.stream(owner.getMethods()).map(method -> prefix + method.getName()).toList();
      String remedy =
          WordSuggester.proposal(prefix + name, known, "see docs/reference/policies.md");
      throw mistake(call, "function '%s' is not available in policies; %s", prefix + name, remedy);
    }
    if (methods.stream().anyMatch(Method::isVarArgs)
        || !Type.of(owner).isClosed() && prefix.isEmpty()) {
      unknownResult();
    } else {
      checkArguments(
          prefix + name,
          methods.stream()
              .map(method -> Arrays.stream(method.getParameterTypes()).map(Type::of).toList())
              .toList());
    }
    List<Type> results =
        methods.stream().map(method -> Type.of(method.getReturnType())).distinct().toList();
    return results.size() == 1 ? results.get(0) : Type.UNKNOWN;
  }

  /** Requires that the arguments fit the parameter types of at least one signature. */
  private void checkArguments(String callee, List<List<Type>> signatures) {
    List<Type> given = arguments.stream().map(expressions::operand).toList();
    Mistake first = null;
    for (List<Type> parameters : signatures) {
      if (parameters.size() == given.size()) {
        int i =
            IntStream.range(0, given.size())
                .filter(each -> !given.get(each).fits(parameters.get(each)))
                .findFirst()
                .orElse(-1);
        if (i < 0) {
          return;
        }
        String remedy =
            parameters.get(i).is(Kind.NUMBER)
                ? "convert it with number( … )"
                : parameters.get(i).is(Kind.TEXT) && arguments.get(i).isLiteralExpr()
                    ? "write \"" + source(arguments.get(i)) + "\""
                    : "pass a value of that type";
        first =
            first != null
                ? first
                : mistake(
                    call,
                    "'%s' expects %s, but '%s' is %s; %s",
                    callee,
                    parameters.get(i),
                    arguments.get(i),
                    given.get(i),
                    remedy);
      }
    }
    throw first != null
        ? first
        : mistake(
            call,
            "wrong number of arguments (%s) for '%s'; pass %s",
            given.size(),
            callee,
            signatures.get(0).size());
  }
}
