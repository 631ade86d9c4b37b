package io.rulemaker.rules.language;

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
import io.rulemaker.rules.language.Token.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Parses expressions, including abbreviated comparisons such as {@code hour >= 8 && < 18}. */
final class ExpressionParser {
  private static final Set<String> COMPARISONS =
      Set.of(
          "==",
          "!=",
          "<",
          ">",
          "<=",
          ">=",
          "in",
          "matches",
          "contains",
          "excludes",
          "memberOf",
          "str");

  private static final Set<String> CAST_TYPES =
      Set.of("int", "long", "short", "double", "float", "String");

  private static final int MAX_MEMBERS = 50;

  private final TokenCursor in;

  /** The left operand of the previous comparison, which the next comparison may omit. */
  private Expression previousLeftOperand;

  ExpressionParser(TokenCursor in) {
    this.in = in;
  }

  /** Returns whether an operator is a comparison operator. */
  static boolean compares(String operator) {
    return COMPARISONS.contains(operator);
  }

  Expression expression() {
    in.enter();
    Expression condition = or();
    if (in.peek().is("?")) {
      int line = in.next().line();
      Expression yes = expression();
      in.expect(":", "after the first branch of '?'");
      condition = new Choice(condition, yes, expression(), line);
    }
    in.leave();
    return condition;
  }

  private Expression or() {
    return leftAssociative(this::and, "||");
  }

  private Expression and() {
    return leftAssociative(this::comparison, "&&");
  }

  private Expression leftAssociative(Supplier<Expression> operand, String... operators) {
    Expression left = operand.get();
    while (Arrays.stream(operators).anyMatch(in.peek()::is)) {
      Token operator = in.next();
      left = new Binary(operator.text(), left, operand.get(), operator.line());
    }
    return left;
  }

  private Expression comparison() {
    boolean abbreviated = previousLeftOperand != null && isComparisonAhead(0);
    Expression left = abbreviated ? previousLeftOperand : sum();
    if (in.peek().is("(") && isComparisonAhead(1)) {
      previousLeftOperand = left;
      in.next();
      Expression all = expression();
      in.expect(")", "after the comparisons");
      return all;
    }
    ForeignSyntax.checkOperator(in.peek());
    while (isComparisonAhead(0)) {
      previousLeftOperand = left;
      boolean negated = in.take("not");
      Token operator = in.next();
      Expression test = operator.is("str") ? parseStringTest(left) : compare(left, operator);
      left = negated ? new Unary("!", test, operator.line()) : test;
    }
    return left;
  }

  private boolean isComparisonAhead(int ahead) {
    Token token = in.peek(ahead);
    Token operator = token.is("not") ? in.peek(ahead + 1) : token;
    return (operator.kind() == Kind.SIGN || operator.kind() == Kind.NAME)
        && COMPARISONS.contains(operator.text())
        && !in.peek(operator == token ? ahead + 1 : ahead + 2).is(":");
  }

  private Expression compare(Expression left, Token operator) {
    if (operator.is("excludes")) {
      return new Unary("!", new Binary("contains", left, sum(), operator.line()), operator.line());
    }
    if (operator.is("in")
        && (in.peek().is("[")
            || in.peek().kind() == Kind.TEXT
            || in.peek().kind() == Kind.NUMBER)) {
      throw operator.error(
          "expected '(' after 'in', but found '" + in.peek() + "'; write in ( \"a\", \"b\" )");
    }
    if (operator.is("in") && in.take("(")) {
      return new Binary("in", left, new Values(arguments(), operator.line()), operator.line());
    }
    return new Binary(operator.text(), left, sum(), operator.line());
  }

  /** Parses {@code str[startsWith] "x"}. */
  private Expression parseStringTest(Expression left) {
    in.expect("[", "after 'str'");
    Token test = in.next();
    in.expect("]", "after 'str[" + test + "'");
    return new Call(left, test.text(), List.of(sum()), test.line());
  }

  private Expression sum() {
    return leftAssociative(this::product, "+", "-");
  }

  private Expression product() {
    return leftAssociative(this::unary, "*", "/", "%");
  }

  private Expression unary() {
    Token token = in.peek();
    if (token.is("!") || token.is("-") || token.is("+")) {
      in.next();
      in.enter();
      Expression of = unary();
      in.leave();
      if (token.is("-") && of instanceof Literal literal && literal.value() instanceof Number n) {
        return new Literal(Numbers.negate(n), token.line());
      }
      return token.is("+") ? of : new Unary(token.text(), of, token.line());
    }
    if (token.is("(") && CAST_TYPES.contains(in.peek(1).text()) && in.peek(2).is(")")) {
      in.next();
      String type = in.next().text();
      in.next();
      in.enter();
      Expression of = unary();
      in.leave();
      return new Cast(type, of, token.line());
    }
    return members(primary());
  }

  private Expression members(Expression first) {
    Expression of = first;
    for (int parts = 0; ; parts++) {
      Token sign = in.peek();
      if (parts > MAX_MEMBERS) {
        throw sign.error(
            "more than "
                + MAX_MEMBERS
                + " chained field accesses; bind an intermediate value to a variable");
      }
      if (in.take(".")) {
        Token name = in.next();
        if (name.kind() != Kind.NAME) {
          throw name.error("unexpected '" + name + "' after '.'; expected a field or method name");
        }
        of =
            in.peek().is("(") && !isComparisonAhead(1)
                ? new Call(of, name.text(), parseArgumentList(name.text()), name.line())
                : new Member(of, name.text(), name.line());
      } else if (in.take("[")) {
        of = new Element(of, expression(), sign.line());
        in.expect("]", "after the index");
      } else {
        return of;
      }
    }
  }

  private Expression primary() {
    Token token = in.next();
    if (token.is("(")) {
      Expression inner = expression();
      in.expect(")", "after the expression");
      return inner;
    }
    if (token.is("[")) {
      throw token.error("unexpected '['; lists use parentheses: in ( \"a\", \"b\" )");
    }
    return switch (token.kind()) {
      case TEXT -> new Literal(token.text(), token.line());
      case NUMBER -> new Literal(Numbers.literal(token), token.line());
      case NAME -> named(token);
      default -> throw token.error("missing value before '" + token + "'; add one");
    };
  }

  private Expression named(Token token) {
    switch (token.text()) {
      case "true", "false":
        return new Literal(token.is("true"), token.line());
      case "null":
        return new Literal(null, token.line());
      case "new":
        String type = in.parseDottedName("a conclusion type");
        return new New(type, parseArgumentList(type), token.line());
      case "not":
        throw token.error("'not' applies only to patterns; use ! to negate a value");
      default:
        return in.peek().is("(") && !isComparisonAhead(1)
            ? new Call(null, token.text(), parseArgumentList(token.text()), token.line())
            : new Name(token.text(), token.line());
    }
  }

  private List<Expression> parseArgumentList(String of) {
    in.expect("(", "after '" + of + "'");
    return arguments();
  }

  private List<Expression> arguments() {
    List<Expression> arguments = new ArrayList<>();
    if (in.take(")")) {
      return arguments;
    }
    do {
      arguments.add(expression());
    } while (in.take(","));
    Token next = in.peek();
    if (next.kind() != Kind.SIGN && next.kind() != Kind.END_OF_FILE) {
      throw next.error("missing ',' before '" + next + "'; separate arguments with commas");
    }
    in.expect(")", "after the last argument");
    return arguments;
  }
}
