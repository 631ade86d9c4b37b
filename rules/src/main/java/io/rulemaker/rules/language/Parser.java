package io.rulemaker.rules.language;

import static io.rulemaker.rules.language.ExpressionFormatter.sourceOf;

import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.check.WordSuggester;
import io.rulemaker.rules.language.Syntax.Call;
import io.rulemaker.rules.language.Syntax.Conclusion;
import io.rulemaker.rules.language.Syntax.Import;
import io.rulemaker.rules.language.Syntax.New;
import io.rulemaker.rules.language.Syntax.PolicyFile;
import io.rulemaker.rules.language.Syntax.RuleText;
import io.rulemaker.rules.language.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses a policy file: package, imports and rules. See also {@link ConditionParser}. */
final class Parser {
  /** Attributes that control firing order. They are accepted but have no effect. */
  private static final Set<String> FIRING_ORDER_ATTRIBUTES =
      Set.of("salience", "no-loop", "lock-on-active");

  /**
   * The annotation on built-in rules that protect data. An override of such a rule must be
   * annotated with {@code EndangersData}.
   */
  private static final String PROTECTS_ANNOTATION = "ProtectsData";

  private static final String ENDANGERS_ANNOTATION = "EndangersData";

  private final TokenCursor in;
  private final List<Diagnostic> problems;

  /** Whether the file being parsed overrides built-in rules. */
  private boolean builtIn;

  private Parser(TokenCursor in, List<Diagnostic> problems) {
    this.in = in;
    this.problems = problems;
  }

  /** Parses a file. A statement with a syntax error is skipped and reported in {@code problems}. */
  static PolicyFile parse(String text, List<Diagnostic> problems) {
    try {
      return new Parser(new TokenCursor(PolicyLexer.of(text)), problems).file();
    } catch (Diagnostic diagnostic) {
      problems.add(diagnostic);
      return new PolicyFile("", List.of(), List.of());
    }
  }

  private PolicyFile file() {
    String packageName = "policies";
    List<Import> imports = new ArrayList<>();
    List<RuleText> rules = new ArrayList<>();
    while (in.peek().kind() != Kind.END_OF_FILE) {
      Token first = in.peek();
      try {
        if (in.take(";")) {
          continue;
        }
        if (in.take("package")) {
          packageName = packageName();
          builtIn = CompiledPolicy.overridesBuiltIn(packageName);
        } else if (in.take("import")) {
          imports.add(parseImport(first.line()));
        } else if (in.take("rule")) {
          rules.add(rule(first.line()));
        } else {
          throw unexpected(first);
        }
      } catch (Diagnostic diagnostic) {
        problems.add(diagnostic);
        in.skipToStatement();
      }
    }
    return new PolicyFile(packageName, imports, rules);
  }

  private String packageName() {
    Token first = in.peek();
    String name = first.kind() == Kind.NAME ? in.parseDottedName("a package name") : "";
    Token next = in.peek();
    if (name.isEmpty() || next.kind() == Kind.SIGN && !next.is(";")) {
      throw next.error(
          "unexpected '" + next + "' in the package name; use letters, digits and dots");
    }
    return name;
  }

  private static Diagnostic unexpected(Token token) {
    if (token.kind() != Kind.NAME) {
      return token.error("unexpected '" + token + "'; expected package, import or rule");
    }
    String fallback = "write rules in the form rule \"name\" when … then … end";
    String remedy =
        WordSuggester.proposal(token.text(), List.of("rule", "import", "package"), fallback);
    return token.error("'" + token + "' is not allowed in a policy; " + remedy);
  }

  private Import parseImport(int line) {
    String name = in.parseDottedName("a fact or conclusion type");
    if (name.equals("static") || name.equals("function") || name.equals("accumulate")) {
      throw new Diagnostic(
          line, "'import " + name + "' is not allowed; import only fact and conclusion types");
    }
    return new Import(name, line);
  }

  private RuleText rule(int line) {
    Token name = in.next();
    if (name.kind() != Kind.TEXT && name.kind() != Kind.NAME || name.is("when")) {
      throw new Diagnostic(line, "missing rule name; write rule \"its purpose\"");
    }
    if (name.text().isBlank() || !PolicyStrings.printable(name.text()).equals(name.text())) {
      throw new Diagnostic(
          line, "invalid rule name '" + name.text() + "'; use a single line of printable text");
    }
    List<Token> ignored = new ArrayList<>();
    boolean on = true;
    boolean endangers = false;
    while (!in.peek().is("when")) {
      if (in.peek().is("enabled") && in.peek(1).is("false")) {
        in.next();
        in.next();
        on = false;
      } else if (in.peek().is("@") && (builtIn || in.peek(1).text().endsWith("Data"))) {
        endangers |= endangers(name);
      } else {
        attribute(name, ignored);
      }
    }
    int begin = in.position();
    in.next();
    List<Syntax.Condition> conditions = new ConditionParser(in).conditions();
    in.expect("then", "after the conditions of rule '" + name.text() + "'");
    List<Conclusion> conclusions = new ArrayList<>();
    while (!in.peek().is("end")) {
      if (!in.take(";")) {
        conclusions.add(conclusion(name.text(), line));
      }
    }
    String body = in.from(begin).stream().map(Token::toString).collect(Collectors.joining(" "));
    in.next();
    return new RuleText(name.text(), conditions, conclusions, ignored, on, endangers, body, line);
  }

  private boolean endangers(Token rule) {
    in.next();
    Token word = in.next();
    if (!word.is(PROTECTS_ANNOTATION) && !word.is(ENDANGERS_ANNOTATION)) {
      throw word.error(
          "unknown annotation '@%s' on rule %s; remove it or use @%s"
              .formatted(word, rule, ENDANGERS_ANNOTATION));
    }
    return word.is(ENDANGERS_ANNOTATION);
  }

  private void attribute(Token rule, List<Token> ignored) {
    Token first = in.next();
    if (first.text().equalsIgnoreCase("when") || first.is("if")) {
      throw first.error("unexpected '" + first + "' before the conditions; write when");
    }
    if (in.peek().is("(") && !first.is("salience") || in.peek().is(":")) {
      throw first.error("missing 'when' before '" + first + "'; add it before the conditions");
    }
    StringBuilder name = new StringBuilder(first.text());
    while (first.kind() == Kind.NAME && in.take("-")) {
      name.append('-').append(in.next().text());
    }
    if (!FIRING_ORDER_ATTRIBUTES.contains(name.toString())) {
      String remedy = rule.kind() == Kind.NAME ? "quote a name that contains spaces" : "remove it";
      throw first.error(
          "unexpected '%s' between the name of rule '%s' and 'when'; %s"
              .formatted(first.kind() == Kind.NAME ? name : first, rule.text(), remedy));
    }
    ignored.add(new Token(Kind.NAME, name.toString(), first.line()));
    in.take("-");
    if (in.peek().kind() == Kind.NUMBER || in.peek().is("true") || in.peek().is("false")) {
      in.next();
    }
  }

  private static boolean isConclusionType(Token word) {
    return Vocabulary.CONCLUSION_TYPES.stream().map(Class::getSimpleName).anyMatch(word::is);
  }

  private static String suggestConclusion(Token verb) {
    if (isConclusionType(verb)) {
      return "write insertLogical( new " + verb + "( … ) );";
    }
    return verb.is("if")
        ? "move its condition before 'then'"
        : WordSuggester.proposal(
            verb.text(),
            List.of("insertLogical", "end"),
            "a rule can only insert conclusions, such as insertLogical( new"
                + " LocationScore( … ) );");
  }

  private Conclusion conclusion(String rule, int ruleLine) {
    Token verb = in.next();
    if (verb.kind() == Kind.END_OF_FILE || verb.is("rule")) {
      throw new Diagnostic(
          verb.is("rule") ? verb.line() : ruleLine,
          "missing 'end' of rule '" + rule + "'; add it after the rule's last line");
    }
    if (!verb.is("insertLogical") && !verb.is("insert")) {
      throw verb.error("'" + verb + "' is not allowed after 'then'; " + suggestConclusion(verb));
    }
    in.expect("(", "after '" + verb + "'");
    boolean isFactoryCall = isConclusionType(in.peek()) && in.peek(1).is(".");
    if (!in.peek().is("new") && !builtIn && !isFactoryCall) {
      throw in.peek()
          .error(
              "expected a new conclusion, but found '%s'; write %s( new LocationScore( … ) );"
                  .formatted(in.peek(), verb));
    }
    Syntax.Expression expression = new ExpressionParser(in).expression();
    if (expression instanceof Call call
        && call.of() != null
        && (builtIn || isFactoryCall && call.name().equals("of"))) {
      String function = sourceOf(call.of()) + "." + call.name();
      expression = new New(function, call.arguments(), call.line());
    }
    if (!(expression instanceof New creation)) {
      throw verb.error(
          "'%s' is not a single conclusion; write %s( new LocationScore( … ) );"
              .formatted(sourceOf(expression), verb));
    }
    in.expect(")", "after the conclusion");
    return new Conclusion(creation, verb.is("insertLogical"), verb.line());
  }
}
