package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Syntax.Accumulate;
import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Condition;
import io.rulemaker.rules.language.Syntax.Constraint;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Group;
import io.rulemaker.rules.language.Syntax.Group.Word;
import io.rulemaker.rules.language.Syntax.Pattern;
import io.rulemaker.rules.language.Syntax.Reduction;
import io.rulemaker.rules.language.Syntax.Test;
import io.rulemaker.rules.language.Syntax.Unary;
import io.rulemaker.rules.language.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Parses the conditions after {@code when}. */
record ConditionParser(TokenCursor in) {
  private static final Set<String> KEYWORDS =
      Set.of("and", "or", "not", "exists", "forall", "accumulate", "then", "end");

  List<Condition> conditions() {
    List<Condition> all = new ArrayList<>();
    while (!in.peek().is("then")) {
      if (!in.take(";")) {
        all.add(or());
      }
    }
    return all;
  }

  private Condition or() {
    return joined(Word.OR, "||", this::and);
  }

  private Condition and() {
    return joined(Word.AND, "&&", this::single);
  }

  private Condition joined(Word word, String sign, Supplier<Condition> operand) {
    Condition first = operand.get();
    String name = word.name().toLowerCase(java.util.Locale.ROOT);
    if (!in.peek().is(name) && !in.peek().is(sign)) {
      return first;
    }
    List<Condition> all = new ArrayList<>(List.of(first));
    while (in.take(name) || in.take(sign)) {
      all.add(operand.get());
    }
    return new Group(word, all, first.line());
  }

  private Condition single() {
    Token first = in.peek();
    in.enter();
    Condition condition;
    if (in.take("not")) {
      condition = new Group(Word.NOT, List.of(single()), first.line());
    } else if (in.take("exists")) {
      condition = new Group(Word.EXISTS, List.of(single()), first.line());
    } else if (in.take("forall")) {
      in.expect("(", "after 'forall'");
      condition = new Group(Word.FORALL, parseUntilClosed(), first.line());
    } else if (in.take("eval")) {
      in.expect("(", "after 'eval'");
      condition = new Test(new ExpressionParser(in).expression(), first.line());
      in.expect(")", "after the expression");
    } else if (in.take("accumulate") || in.take("acc")) {
      condition = accumulate(first.line());
    } else if (in.take("(")) {
      Word word = in.take("or") ? Word.OR : Word.AND;
      in.take("and");
      condition = new Group(word, parseUntilClosed(), first.line());
    } else {
      condition = pattern();
    }
    in.leave();
    return condition;
  }

  private List<Condition> parseUntilClosed() {
    List<Condition> all = new ArrayList<>();
    while (!in.take(")")) {
      all.add(or());
    }
    return all;
  }

  private Condition pattern() {
    Token first = in.peek();
    checkWord(first);
    if (first.is("insertLogical")) {
      throw first.error("missing 'then' before 'insertLogical'; add it after the conditions");
    }
    if (first.kind() != Kind.NAME || first.is("end") || first.is("rule") || first.is("then")) {
      throw first.error(
          "unexpected '%s'; expected a pattern, such as Running( $r : resource ), or 'then'"
              .formatted(first));
    }
    String binding = null;
    if (in.peek(1).is(":")) {
      binding = in.next().text();
      in.next();
    }
    String type = in.parseDottedName("a fact type");
    in.expect("(", "after '" + type + "'");
    List<Constraint> constraints = constraints();
    Expression source = null;
    if (in.take("from")) {
      Token what = in.peek();
      if (in.take("accumulate") || in.take("acc")) {
        return toPlainAccumulate(binding, accumulate(what.line()), constraints);
      }
      if (in.take("collect")) {
        in.expect("(", "after 'collect'");
        Condition collected = or();
        in.expect(")", "after the pattern of 'collect'");
        Reduction list = new Reduction(binding, "collectList", null, what.line());
        return new Accumulate(collected, List.of(list), constraints, first.line());
      }
      source = new ExpressionParser(in).expression();
    }
    return new Pattern(binding, type, constraints, source, first.line());
  }

  /** Rejects operators and keywords that are misplaced, misspelled or from other languages. */
  private void checkWord(Token first) {
    String word = first.text().toLowerCase(java.util.Locale.ROOT);
    if (first.kind() == Kind.NAME && !first.is(word) && KEYWORDS.contains(word)) {
      throw first.error("unknown keyword '" + first + "'; did you mean '" + word + "'");
    }
    if (first.is(",")) {
      throw first.error("unexpected ',' between patterns; remove it");
    }
    if (first.is("!")) {
      throw first.error("'!' cannot negate a pattern; use not");
    }
    if (first.is("do") || first.is("if")) {
      throw first.error(
          "'%s' is not supported; write %s"
              .formatted(first, first.is("do") ? "then" : "the conditions without it"));
    }
    if (first.kind() == Kind.NAME
        && in.peek(1).text().codePoints().limit(1).anyMatch(Character::isUpperCase)) {
      throw first.error(
          "unexpected '" + first + "' before a pattern; use and, or, not, exists or forall");
    }
    if (Functions.AGGREGATE_FUNCTIONS.contains(first.text()) && in.peek(1).is("(")) {
      throw first.error(
          "'"
              + first
              + "' is only valid inside accumulate; write accumulate( Running( … ); $x : "
              + first
              + "( … ); $x > 1 )");
    }
  }

  /** Translates {@code $n : Number( intValue > 2 ) from accumulate( … )} to a plain accumulate. */
  private static Condition toPlainAccumulate(
      String binding, Accumulate accumulate, List<Constraint> constraints) {
    Reduction only = accumulate.functions().get(0);
    List<Constraint> tests = new ArrayList<>(accumulate.tests());
    tests.addAll(constraints);
    String name = binding == null ? only.binding() : binding;
    Reduction bound = new Reduction(name, only.function(), only.argument(), only.line());
    return new Accumulate(accumulate.source(), List.of(bound), tests, accumulate.line());
  }

  private Accumulate accumulate(int line) {
    in.expect("(", "after 'accumulate'");
    Condition source = or();
    if (!in.take(",")) {
      in.expect(";", "after the pattern of 'accumulate'");
    }
    List<Reduction> functions = new ArrayList<>();
    do {
      functions.add(reduction());
    } while (in.take(","));
    List<Constraint> tests = new ArrayList<>();
    if (in.take(";") && !in.peek().is(")")) {
      tests.addAll(constraints());
    } else {
      Token next = in.peek();
      if (ExpressionParser.compares(next.text())) {
        throw next.error(
            ("the result must be bound to a variable before '%1$s'; write $x : %2$s( … );"
                    + " $x %1$s …")
                .formatted(next, functions.get(functions.size() - 1).function()));
      }
      in.expect(")", "after the functions");
    }
    return new Accumulate(source, functions, tests, line);
  }

  private Reduction reduction() {
    Token first = in.next();
    String binding = null;
    Token function = first;
    if (in.take(":")) {
      binding = first.text();
      function = in.next();
    } else if (ExpressionParser.compares(in.peek().text())) {
      throw first.error("missing ';' before '" + first + "'; add it after the functions");
    }
    in.expect("(", "after '" + function + "'");
    Expression argument = in.peek().is(")") ? null : new ExpressionParser(in).expression();
    in.expect(")", "after the argument of '" + function + "'");
    return new Reduction(binding, function.text(), argument, first.line());
  }

  /** Parses comma-separated constraints and the closing parenthesis. */
  private List<Constraint> constraints() {
    List<Constraint> all = new ArrayList<>();
    if (in.take(")")) {
      return all;
    }
    do {
      all.add(constraint());
    } while (in.take(","));
    Token next = in.peek();
    ForeignSyntax.checkOperator(next);
    ForeignSyntax.checkJoin(next);
    if (next.kind() != Kind.SIGN && next.kind() != Kind.END_OF_FILE && !next.is("then")) {
      throw next.error("missing ',' before '" + next + "'; separate constraints with commas");
    }
    in.expect(")", "after the constraints");
    return all;
  }

  private Constraint constraint() {
    Token first = in.peek();
    String binding = null;
    if (first.text().startsWith("$") && in.peek(1).is("=")) {
      throw first.error(
          "'=' does not bind a variable; write %s : %s, or use == to compare"
              .formatted(first, in.peek(2)));
    }
    if (in.peek(1).is(":") && in.peek(2).text().startsWith("$") && !first.text().startsWith("$")) {
      throw first.error(
          "the binding '%1$s : %2$s' is reversed; write %2$s : %1$s".formatted(first, in.peek(2)));
    }
    if (first.kind() == Kind.NAME && (in.peek(1).is(":") || in.peek(1).is(":="))) {
      binding = in.next().text();
      if (in.next().is(":=")) {
        throw first.error("':=' is not supported; use : to bind or == to compare");
      }
    }
    Expression expression = new ExpressionParser(in).expression();
    Expression bound = binding == null ? null : boundOperand(expression);
    return new Constraint(binding, bound, bound == expression ? null : expression, first.line());
  }

  /** Returns the operand that a binding refers to: {@code count} in {@code $c : count > 3}. */
  private static Expression boundOperand(Expression expression) {
    if (expression instanceof Binary binary
        && (ExpressionParser.compares(binary.operator())
            || binary.operator().equals("&&")
            || binary.operator().equals("||"))) {
      return boundOperand(binary.left());
    }
    if (expression instanceof Unary unary
        && unary.of() instanceof Binary binary
        && ExpressionParser.compares(binary.operator())) {
      return boundOperand(binary.left());
    }
    return expression;
  }
}
