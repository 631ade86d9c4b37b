package io.rulemaker.rules.check;

import io.rulemaker.rules.check.SourceText.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Explains a syntax error. Drools' parsers report only the position at which parsing failed, so
 * this class looks for common mistakes in the tokens of the rule up to that position.
 */
final class SyntaxErrors {
  private static final String REGULAR_EXPRESSION = "matches, with a regular expression";

  private static final String EXPECTED_PATTERN =
      "expected a pattern, such as Running( $r : resource ), or 'then'";

  /** Comparison operators of other languages, and their equivalents. */
  private static final Map<String, String> OPERATORS =
      Map.ofEntries(
          Map.entry("=", "=="),
          Map.entry("===", "=="),
          Map.entry("is", "=="),
          Map.entry("eq", "=="),
          Map.entry("equals", "=="),
          Map.entry("!==", "!="),
          Map.entry("<>", "!="),
          Map.entry("ne", "!="),
          Map.entry("gt", ">"),
          Map.entry("lt", "<"),
          Map.entry("=~", REGULAR_EXPRESSION),
          Map.entry("~", REGULAR_EXPRESSION),
          Map.entry("like", REGULAR_EXPRESSION));

  private static final Map<String, String> CONNECTIVES =
      Map.of("and", "&&, or a comma", "or", "||");

  private static final List<String> STATEMENTS =
      List.of("rule", "import", "package", "declare", "function", "query");

  private static final List<String> CONDITION_WORDS =
      List.of("and", "or", "not", "exists", "forall", "from", "over", "then");

  private static final List<String> ATTRIBUTES =
      List.of("when", "extends", "enabled", "salience", "dialect");

  private enum Section {
    FILE,
    HEADER,
    CONDITIONS,
    CONSEQUENCE
  }

  private final SourceText source;
  private final int error;

  private int index;
  private Section section = Section.FILE;
  private int statement;

  /** The token before each unclosed parenthesis, innermost last. */
  private final List<Token> open = new ArrayList<>();

  private SyntaxErrors(SourceText source, int error) {
    this.source = source;
    this.error = error;
  }

  /** Returns the problem and remedy for a syntax error at a character offset. */
  static Mistake explain(SourceText source, int offset) {
    return new SyntaxErrors(source, source.indexAt(offset)).explain();
  }

  private Mistake explain() {
    for (index = 0; index < error; index++) {
      Mistake mistake = misplacedKeyword();
      if (mistake != null) {
        return mistake;
      }
      advance();
    }
    Mistake mistake = misplacedKeyword();
    if (mistake != null) {
      return mistake;
    }
    return switch (section) {
      case FILE -> inFile();
      case HEADER -> inHeader();
      case CONDITIONS -> open.isEmpty() ? betweenPatterns() : inPattern();
      case CONSEQUENCE -> inCode("conclusion", "arguments");
    };
  }

  private Token at(int distance) {
    return source.token(index + distance);
  }

  private Mistake mistake(String format, Object... arguments) {
    return new Mistake(at(0).line(), format, arguments);
  }

  private String ruleName() {
    return source.token(statement + 1).text().replace("\"", "");
  }

  private void advance() {
    Token token = at(0);
    if (token.is("(")) {
      open.add(at(-1));
    } else if (token.is(")") && !open.isEmpty()) {
      open.remove(open.size() - 1);
    } else if (!open.isEmpty() || at(-1).is(".")) {
      return;
    } else if (section == Section.FILE && STATEMENTS.contains(token.text())) {
      statement = index;
      section =
          token.is("rule") ? Section.HEADER : token.is("query") ? Section.CONDITIONS : section;
    } else if (section == Section.HEADER && token.is("when")) {
      section = Section.CONDITIONS;
    } else if (section != Section.FILE && token.is("then")) {
      section = Section.CONSEQUENCE;
    } else if (token.is("end")) {
      section = Section.FILE;
    }
  }

  /** Finds a missing or misspelled keyword, which the parsers notice only much later. */
  private Mistake misplacedKeyword() {
    Token token = at(0);
    boolean nextRule = token.is("rule") && (at(1).isString() || at(2).is("when"));
    if (section == Section.CONSEQUENCE && open.isEmpty() && (nextRule || token.is(""))) {
      return new Mistake(
          nextRule ? token.line() : source.token(statement).line(),
          "missing 'end' of rule '%s'; add it after the rule's last line",
          ruleName());
    }
    if (!open.isEmpty()) {
      return unclosedParenthesis();
    }
    if (section == Section.FILE) {
      return missingRuleKeyword();
    }
    for (String keyword : List.of("when", "then", "end")) {
      if (token.text().equalsIgnoreCase(keyword) && !token.is(keyword) && !at(1).is("(")) {
        return mistake("unknown keyword '%s'; did you mean '%s'", token, keyword);
      }
    }
    if (token.is("then") && CONDITION_WORDS.contains(at(-1).text())) {
      return unexpected(EXPECTED_PATTERN);
    }
    if (token.is("insertLogical") && !at(1).is("(")) {
      return mistake("missing '(' after '%s'; add it before '%s'", token, at(1));
    }
    if (section == Section.CONDITIONS && token.is("do") && !at(1).is("[")) {
      return mistake("'do' is not supported; write then");
    }
    if (section == Section.CONDITIONS && (token.is("insertLogical") || token.is("insert"))) {
      return mistake("missing 'then' before '%s'; add it after the conditions", token);
    }
    return null;
  }

  private Mistake unclosedParenthesis() {
    boolean beforeConsequence =
        section == Section.CONDITIONS
            && at(0).is("then")
            && at(1).isWord()
            && !at(-1).text().matches("[(,:.]");
    if (!beforeConsequence && !at(0).is("")) {
      return null;
    }
    Token start = open.get(open.size() - 1);
    return beforeConsequence
        ? new Mistake(at(-1).line(), "missing ')' after the constraints; add it before 'then'")
        : new Mistake(start.line(), "the '(' after '%s' is never closed; add ')'", start);
  }

  /** Detects a missing {@code rule} keyword, which the parser mistakes for a function. */
  private Mistake missingRuleKeyword() {
    boolean startsStatement = at(-1).is("end") || at(-1).is(";") || at(-1).is("}");
    return startsStatement && at(0).isString()
        ? mistake("missing 'rule' before %1$s; write rule %1$s", at(0))
        : null;
  }

  private Mistake inFile() {
    Token token = at(0);
    Token first = source.token(statement);

    if (first.is("package") && at(-1).line() == token.line() && !at(-1).is(";")) {
      return mistake("unexpected '%s' in the package name; use letters, digits and dots", token);
    }
    if (first.is("function")) {
      return inCode("arguments", "arguments");
    }
    Optional<String> keyword = WordSuggester.of(token.text(), STATEMENTS);
    if (keyword.isPresent() && !token.is(keyword.get())) {
      return mistake("'%s' is not allowed in a policy; did you mean '%s'", token, keyword.get());
    }
    return unexpected(
        first.is("declare")
            ? "write declare Name, one 'field : Type' per line, and end"
            : "write rules in the form rule \"name\" when … then … end");
  }

  private Mistake inHeader() {
    Token token = at(0);
    if (index == statement + 1 || source.token(statement + 1).is("when")) {
      return mistake("missing rule name; write rule \"its purpose\"");
    }
    if (token.is("if")) {
      return mistake("unexpected 'if' before the conditions; write when");
    }
    if (token.isWord()
        && (at(1).is("(") || at(1).is(":") || CONDITION_WORDS.contains(token.text()))) {
      return mistake("missing 'when' before '%s'; add it before the conditions", token);
    }
    String remedy =
        token.is("@")
            ? "put annotations before attributes such as salience"
            : source.token(statement + 1).isString()
                ? WordSuggester.proposal(token.text(), ATTRIBUTES, "remove it")
                : "quote a name that contains spaces";
    return mistake(
        "unexpected '%s' between the name of rule '%s' and 'when'; %s", token, ruleName(), remedy);
  }

  private Mistake betweenPatterns() {
    Token token = at(0);
    if (token.is(",")) {
      return mistake("unexpected ',' between patterns; remove it");
    }
    if (token.is("!")) {
      return mistake("'!' cannot negate a pattern; use not");
    }
    if (token.is(">") || token.is("<") || token.is(">=") || token.is("<=") || token.is("==")) {
      return unexpected("to count facts, write accumulate( Running( … ); $x : count(); $x > 1 )");
    }
    // Step back one token: the parser accepts any word as a fact type and fails only after it.
    index -=
        at(-1).isWord() && !at(-1).is("when") && !CONDITION_WORDS.contains(at(-1).text()) ? 1 : 0;
    Token word = at(0);
    String lowerCase = word.text().toLowerCase(Locale.ROOT);
    if (CONDITION_WORDS.contains(lowerCase) && !word.is(lowerCase)) {
      return mistake("unknown keyword '%s'; did you mean '%s'", word, lowerCase);
    }
    if (word.isWord() && Character.isUpperCase(word.text().charAt(0)) && !at(1).is("(")) {
      return mistake("missing '(' after '%s'; add it before '%s'", word, at(1));
    }
    if (word.text().startsWith("$") && at(2).is("(")) {
      return mistake("missing ':' after '%s'; write %s : %s( … )", word, word, at(1));
    }
    if (word.isWord() && !word.is("then") && at(1).isWord() && at(2).is("(")) {
      return mistake("unexpected '%s' before a pattern; use and, or, not, exists or forall", word);
    }
    return unexpected(EXPECTED_PATTERN);
  }

  private Mistake inPattern() {
    // After backtracking, the parser can report the start of the invalid comparison.
    for (; index <= error + 1 && !at(0).is(")") && !at(0).is(","); index++) {
      Mistake mistake = foreignOperator();
      if (mistake != null) {
        return mistake;
      }
    }
    index = error;
    if (open.get(open.size() - 1).text().matches("accumulate|acc|groupby")) {
      return unexpected("write accumulate( FailCount( $c : count ); $x : sum( $c ); $x > 1 )");
    }
    return inCode("constraints", "constraints");
  }

  private Mistake foreignOperator() {
    Token token = at(0);
    String symbol = token.text();
    if (adjacent(-1) && OPERATORS.containsKey(at(-1).text() + symbol)) {
      symbol = at(-1).text() + symbol;
    } else if (adjacent(0) && OPERATORS.containsKey(symbol + at(1).text())) {
      symbol += at(1).text();
    }
    if (symbol.equals("=") && at(-1).text().startsWith("$")) {
      return mistake(
          "'=' does not bind a variable; write %s : %s, or use == to compare", at(-1), at(1));
    }
    if (OPERATORS.containsKey(symbol)) {
      return mistake("'%s' is not a comparison operator; use %s", symbol, OPERATORS.get(symbol));
    }
    if (CONNECTIVES.containsKey(symbol)) {
      return mistake("'%s' cannot combine constraints; use %s", token, CONNECTIVES.get(symbol));
    }
    if (at(-1).is("not") && (at(-2).is(",") || at(-2).is("("))) {
      return mistake("'not' applies only to patterns; use ! to negate a value");
    }
    if (token.is("in") && !at(1).is("(")) {
      return mistake("expected '(' after 'in', but found '%s'; write in ( \"a\", \"b\" )", at(1));
    }
    if (symbol.matches("[=!<>]=|[<>]") && (at(1).is(")") || at(1).is(","))) {
      return mistake("missing value before '%s'; add one", at(1));
    }
    return null;
  }

  private boolean adjacent(int distance) {
    return at(distance).offset() + at(distance).text().length() == at(distance + 1).offset();
  }

  private Mistake invalidLiteral() {
    Token token = at(0);
    Token previous = at(-1);
    if (token.isString() && token.text().replace("\\\\", "").matches(".*\\\\[^btnfru\"'0-7].*")) {
      return mistake("invalid escape in %s; write \\\\ for a backslash", token);
    }
    if (token.text().matches("\\.\\d+") && previous.text().matches("[\\d.]+")) {
      String number = previous.text() + token.text();
      return token.text().matches("\\.\\d{3}")
          ? mistake("invalid number '%s'; write %s", number, number.replace(".", ""))
          : mistake(
              "invalid number '%1$s'; for a version, write compareVersions( value, \"%1$s\" ) and compare the result with 0",
              number);
    }
    if (token.text().matches("\\d+[a-z]\\w*")
        || token.isWord() && adjacent(-1) && previous.text().matches("\\d+")) {
      return unexpected("write a number without a unit; durations belong in window:time( 10m )");
    }
    if (token.is(":") && previous.text().matches("\\d+")) {
      return unexpected("compare hour and minute separately, as in hour == 18, minute > 30");
    }
    return null;
  }

  private Mistake inCode(String enclosed, String items) {
    Token token = at(0);
    Token previous = at(-1);
    if (invalidLiteral() != null) {
      return invalidLiteral();
    }
    if (at(-2).is("new")) {
      return mistake("missing '(' after '%s'; add it before '%s'", previous, token);
    }
    if (!open.isEmpty() && token.text().matches("then|end|;|")) {
      return mistake("missing ')' after the %s; add it before '%s'", enclosed, token);
    }
    boolean afterValue = previous.text().matches("(?s)[\\w$\")].*");
    if (token.is(")") && open.isEmpty()) {
      return unexpected("remove it, or add the matching '('");
    }
    if (!afterValue && (token.is(")") || token.is(","))) {
      return mistake("missing value before '%s'; add one", token);
    }
    if (afterValue && token.text().matches("(?s)[\\w$\"].*")) {
      boolean startsPattern =
          token.isWord()
              && at(1).is("(")
              && (previous.is(")") || Character.isUpperCase(token.text().charAt(0)));
      return open.isEmpty()
          ? mistake("missing ';' before '%s'; end each statement with it", token)
          : startsPattern && section == Section.CONDITIONS
              ? mistake("missing ')' after the %s; add it before '%s'", enclosed, token)
              : mistake("missing ',' before '%s'; separate %s with commas", token, items);
    }
    return unexpected("see docs/reference/policies.md for the syntax");
  }

  private Mistake unexpected(String remedy) {
    return mistake("unexpected '%s'; %s", at(0), at(0).is("#") ? "start comments with //" : remedy);
  }
}
