package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Functions.Function;
import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Call;
import io.rulemaker.rules.language.Syntax.Literal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Type-checks and compiles function calls. */
final class CallCompiler {
  private final ExpressionCompiler expressions;
  private final boolean guarded;
  private final BiConsumer<Integer, String> warnings;

  /** Creates a compiler for the function calls of one rule. */
  CallCompiler(
      ExpressionCompiler expressions, boolean guarded, BiConsumer<Integer, String> warnings) {
    this.expressions = expressions;
    this.guarded = guarded;
    this.warnings = warnings;
  }

  CompiledExpression call(Call call, Scope scope, Frame frame) {
    String path = call.of() == null ? "" : ExpressionCompiler.path(call.of(), scope);
    List<CompiledExpression> arguments = new ArrayList<>();
    List<Function> functions;
    String shown;
    if (path != null) {
      shown = path.isEmpty() ? call.name() : path + "." + call.name();
      functions = Functions.named(shown);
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
      shown = call.name();
      functions = MemberAccessCompiler.methods(of.type(), call.name());
      if (functions.isEmpty() && of.type().is(Type.ANY)) {
        functions = findMethodsOfAnyType(call.name());
      }
    }
    if (functions.isEmpty()) {
      throw unknownFunction(call, shown, arguments);
    }
    call.arguments()
        .forEach(argument -> arguments.add(expressions.compile(argument, scope, frame)));
    return apply(call, shown, functions, arguments);
  }

  private static List<Function> findMethodsOfAnyType(String name) {
    for (String kind : List.of("number.", "text.", "list.", "map.")) {
      if (!Functions.named(kind + name).isEmpty()) {
        return Functions.named(kind + name);
      }
    }
    return List.of();
  }

  private static Refusal unknownFunction(Call call, String shown, List<CompiledExpression> of) {
    if (shown.endsWith("andom")) {
      return new Refusal(
          call.line(),
          "'"
              + shown
              + "' is not deterministic and would move resources needlessly; use a stable"
              + " value, such as $resource.hashCode()");
    }
    if (!of.isEmpty() && of.get(0).type().raw().isRecord()) {
      Class<?> record = of.get(0).type().raw();
      List<String> components = TypeResolver.components(record);
      throw new Refusal(
          call.line(),
          "'"
              + record.getSimpleName()
              + "' has no method '"
              + shown
              + "'; "
              + WordSuggester.proposal(
                  shown.replaceFirst("^(get|is)(?=[A-Z])", ""),
                  components,
                  "available fields: " + String.join(", ", components)));
    }
    if (of.isEmpty() && shown.matches("(get|is)[A-Z]\\w*")) {
      String component = shown.replaceFirst("^(get|is)", "");
      return new Refusal(
          call.line(),
          "unknown function '"
              + shown
              + "'; use the field "
              + Character.toLowerCase(component.charAt(0))
              + component.substring(1));
    }
    String begin = of.isEmpty() ? "" : MemberAccessCompiler.kind(of.get(0).type()) + ".";
    return new Refusal(
        call.line(),
        "function '"
            + shown
            + "' is not available in policies; "
            + WordSuggester.proposal(
                shown,
                Functions.names(begin).stream()
                    .filter(name -> !begin.isEmpty() || !name.matches("[a-z]+\\..*"))
                    .toList(),
                "see docs/reference/policies.md"));
  }

  CompiledExpression apply(
      Call call, String shown, List<Function> functions, List<CompiledExpression> arguments) {
    Function function =
        functions.stream()
            .filter(each -> each.takes(arguments.size()))
            .findFirst()
            .orElseThrow(
                () ->
                    new Refusal(
                        call.line(),
                        "wrong number of arguments ("
                            + call.arguments().size()
                            + ") for '"
                            + shown
                            + "'; see docs/reference/policies.md"));
    int own = arguments.size() - call.arguments().size();
    for (int i = own; i < arguments.size(); i++) {
      if (!arguments.get(i).type().fits(function.parameter(i))) {
        throw new Refusal(
            call.line(),
            "'"
                + shown
                + "' expects "
                + function.parameter(i)
                + ", but '"
                + ExpressionFormatter.shown(call.arguments().get(i - own))
                + "' is "
                + arguments.get(i).type()
                + (function.parameter(i).is(Type.NUMBER)
                    ? "; convert it with number( … )"
                    : "; pass a value of that type"));
      }
    }
    if (shown.equals("matches") && call.arguments().get(0) instanceof Literal literal) {
      return matching(arguments.get(0), (String) literal.value(), call.line());
    }
    if (shown.contains(".parse") && !guarded && arguments.get(0).type().is(Type.TEXT)) {
      warnings.accept(
          call.line(),
          "fails if '"
              + ExpressionFormatter.shown(call.arguments().get(0))
              + "' is not numeric, such as 7.5G or n/a; use number( … ) or number( …, 0 )"
              + " instead of '"
              + shown
              + "'");
    }
    if (shown.equals("number") && arguments.get(0).type().is(Type.BOOLEAN)) {
      throw new Refusal(
          call.line(), "'number' expects a string, not a boolean; use the boolean as a condition");
    }
    CompiledExpression[] all = arguments.toArray(new CompiledExpression[0]);
    return new CompiledExpression(
        function.result(),
        facts -> {
          Object[] values = new Object[all.length];
          for (int i = 0; i < values.length; i++) {
            values[i] = checked(all[i], function.parameter(i), facts, shown);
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
      throw new Fault(
          "'"
              + function
              + "' expects "
              + wanted
              + ", but got '"
              + PolicyStrings.shortened(value.toString())
              + "'; check the value in an earlier condition");
    }
    return value;
  }

  private static CompiledExpression matching(CompiledExpression text, String expression, int line) {
    Pattern pattern;
    try {
      pattern = PolicyStrings.pattern(expression);
    } catch (Fault fault) {
      throw new Refusal(line, fault.getMessage());
    }
    return new CompiledExpression(
        Type.BOOLEAN,
        facts -> {
          Object value = text.value(facts);
          return value == null ? null : PolicyStrings.matches(value.toString(), pattern);
        });
  }
}
