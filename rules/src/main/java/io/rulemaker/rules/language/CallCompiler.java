package io.rulemaker.rules.language;

import static io.rulemaker.rules.language.ExpressionFormatter.sourceOf;

import io.rulemaker.rules.check.WordSuggester;
import io.rulemaker.rules.language.Functions.Function;
import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Call;
import io.rulemaker.rules.language.Syntax.Literal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Type-checks and compiles function calls. */
record CallCompiler(
    ExpressionCompiler expressions, boolean guarded, BiConsumer<Integer, String> warnings) {

  CompiledExpression call(Call call, Scope scope, Frame frame) {
    String path = call.of() == null ? "" : ExpressionCompiler.path(call.of(), scope);
    List<CompiledExpression> arguments = new ArrayList<>();
    List<Function> functions;
    String callee;
    if (path != null) {
      callee = path.isEmpty() ? call.name() : path + "." + call.name();
      functions = Functions.named(callee);
    } else {
      CompiledExpression of = expressions.compile(call.of(), scope, frame);
      if (call.arguments().isEmpty() && (of.type().raw().isRecord() || of.type().raw().isEnum())) {
        CompiledExpression component = MemberAccessCompiler.part(of, call.name());
        if (component != null) {
          return component;
        }
      }
      if (call.name().equals("equals") && call.arguments().size() == 1) {
        return expressions.compile(
            new Binary("==", call.of(), call.arguments().get(0), call.line()), scope, frame);
      }
      arguments.add(of);
      callee = call.name();
      functions = MemberAccessCompiler.methods(of.type(), call.name());
      if (functions.isEmpty() && of.type().is(Type.ANY)) {
        functions = findMethodsOfAnyType(call.name());
      }
    }
    if (functions.isEmpty()) {
      throw unknownFunction(call, callee, arguments);
    }
    call.arguments()
        .forEach(argument -> arguments.add(expressions.compile(argument, scope, frame)));
    return apply(call, callee, functions, arguments);
  }

  private static List<Function> findMethodsOfAnyType(String name) {
    for (String kind : List.of("number.", "text.", "list.", "map.")) {
      if (!Functions.named(kind + name).isEmpty()) {
        return Functions.named(kind + name);
      }
    }
    return List.of();
  }

  private static Diagnostic unknownFunction(Call call, String callee, List<CompiledExpression> of) {
    if (callee.endsWith("andom")) {
      return new Diagnostic(
          call.line(),
          "'"
              + callee
              + "' is not deterministic and would move resources needlessly; use a stable"
              + " value, such as $resource.hashCode()");
    }
    if (!of.isEmpty() && of.get(0).type().raw().isRecord()) {
      Class<?> record = of.get(0).type().raw();
      List<String> components = TypeResolver.components(record);
      String field = callee.replaceFirst("^(get|is)(?=[A-Z])", "");
      String remedy =
          WordSuggester.proposal(
              field, components, "available fields: " + String.join(", ", components));
      return new Diagnostic(
          call.line(),
          "'%s' has no method '%s'; %s".formatted(record.getSimpleName(), callee, remedy));
    }
    if (of.isEmpty() && callee.matches("(get|is)[A-Z]\\w*")) {
      String component = callee.replaceFirst("^(get|is)", "");
      String field = Character.toLowerCase(component.charAt(0)) + component.substring(1);
      return new Diagnostic(
          call.line(), "unknown function '" + callee + "'; use the field " + field);
    }
    String prefix = of.isEmpty() ? "" : MemberAccessCompiler.kind(of.get(0).type()) + ".";
    List<String> available =
        Functions.names(prefix).stream()
            .filter(name -> !prefix.isEmpty() || !name.matches("[a-z]+\\..*"))
            .toList();
    String remedy = WordSuggester.proposal(callee, available, "see docs/reference/policies.md");
    return new Diagnostic(
        call.line(), "function '" + callee + "' is not available in policies; " + remedy);
  }

  CompiledExpression apply(
      Call call, String callee, List<Function> functions, List<CompiledExpression> arguments) {
    Function function =
        functions.stream().filter(each -> each.takes(arguments.size())).findFirst().orElse(null);
    if (function == null) {
      throw new Diagnostic(
          call.line(),
          "wrong number of arguments (%s) for '%s'; see docs/reference/policies.md"
              .formatted(call.arguments().size(), callee));
    }
    int receivers = arguments.size() - call.arguments().size();
    for (int i = receivers; i < arguments.size(); i++) {
      Type actual = arguments.get(i).type();
      Type expected = function.parameter(i);
      if (!actual.fits(expected)) {
        String source = sourceOf(call.arguments().get(i - receivers));
        String remedy =
            expected.is(Type.NUMBER) ? "convert it with number( … )" : "pass a value of that type";
        throw new Diagnostic(
            call.line(),
            "'%s' expects %s, but '%s' is %s; %s"
                .formatted(callee, expected, source, actual, remedy));
      }
    }
    if (callee.equals("matches") && call.arguments().get(0) instanceof Literal literal) {
      return matching(arguments.get(0), (String) literal.value(), call.line());
    }
    if (callee.contains(".parse") && !guarded && arguments.get(0).type().is(Type.TEXT)) {
      warnings.accept(
          call.line(),
          ("fails if '%s' is not numeric, such as 7.5G or n/a;"
                  + " use number( … ) or number( …, 0 ) instead of '%s'")
              .formatted(sourceOf(call.arguments().get(0)), callee));
    }
    if (callee.equals("number") && arguments.get(0).type().is(Type.BOOLEAN)) {
      throw new Diagnostic(
          call.line(), "'number' expects a string, not a boolean; use the boolean as a condition");
    }
    CompiledExpression[] all = arguments.toArray(new CompiledExpression[0]);
    return new CompiledExpression(
        function.result(),
        facts -> {
          Object[] values = new Object[all.length];
          for (int i = 0; i < values.length; i++) {
            values[i] = checked(all[i], function.parameter(i), facts, callee);
          }
          return function.call(values);
        });
  }

  /** Evaluates an argument and checks its type if the type is known only at run time. */
  private static Object checked(
      CompiledExpression code, Type wanted, Object[] facts, String function) {
    Object value = code.value(facts);
    if (code.type().is(Type.ANY)
        && value != null
        && !ExpressionCompiler.typeOf(value).fits(wanted)) {
      throw new EvaluationException(
          "'%s' expects %s, but got '%s'; check the value in an earlier condition"
              .formatted(function, wanted, PolicyStrings.abbreviate(value.toString())));
    }
    return value;
  }

  private static CompiledExpression matching(CompiledExpression text, String expression, int line) {
    Pattern pattern;
    try {
      pattern = PolicyStrings.pattern(expression);
    } catch (EvaluationException e) {
      throw new Diagnostic(line, e.getMessage());
    }
    return new CompiledExpression(
        Type.BOOLEAN,
        facts -> {
          Object value = text.value(facts);
          return value == null ? null : PolicyStrings.matches(value.toString(), pattern);
        });
  }
}
