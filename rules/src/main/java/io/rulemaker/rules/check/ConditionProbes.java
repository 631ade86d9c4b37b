package io.rulemaker.rules.check;

import io.rulemaker.rules.check.SourceText.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;

/**
 * Extends a valid policy with probes, to find the condition that keeps a rule from firing. A probe
 * is a generated rule that repeats the first few conditions of the probed rule. When it fires, it
 * inserts a marker fact with the values of the variables that those conditions bind.
 */
public final class ConditionProbes {
  private static final String TYPE = "ConditionProbe";
  private static final Set<String> CONTINUATIONS = Set.of("over", "from", "or", "||");
  private static final Set<String> QUANTIFIERS =
      Set.of("not", "exists", "forall", "accumulate", "acc", "eval");

  /**
   * A generated rule that tests the conditions of the probed rule up to one constraint.
   *
   * @param name the name of the probe's own rule
   * @param rule the name of the probed rule
   * @param line the line on which the last condition or constraint ends
   * @param condition the last condition, up to the probed constraint
   */
  public record Probe(String name, String rule, int line, String condition) {}

  private final SourceText source;

  private final List<Probe> probes = new ArrayList<>();
  private final StringBuilder text;

  /** Creates the probes for a policy that has passed {@link PolicyChecker}. */
  public ConditionProbes(String policy) {
    source = new SourceText(policy);

    text = new StringBuilder(source.text());
    text.append("\ndeclare " + TYPE + " id : int @key bindings : String @key end\n");
    PackageDescr file = PolicyParser.parse(source).descriptor();
    for (RuleDescr rule : file.getRules()) {
      if (!rule.isQuery() && Declarations.isEnabled(rule)) {
        new RuleProbes(rule).add();
      }
    }
  }

  /** Returns the policy with its probes. */
  public String text() {
    return text.toString();
  }

  /** Returns the probes in the order of the conditions. */
  public List<Probe> probes() {
    return probes;
  }

  /** Returns the variable values in the conclusion of a probe, such as {@code $node=n1}. */
  public static String bindings(Object conclusion) {
    return conclusion.toString().replaceFirst("(?s).*?bindings=(.*) \\)$", "$1").strip();
  }

  /** Adds the probes of one rule. */
  private final class RuleProbes {
    private final RuleDescr rule;
    private final List<String> variables = new ArrayList<>();
    private int first;

    RuleProbes(RuleDescr rule) {
      this.rule = rule;
    }

    void add() {
      first = source.indexAt(rule.getStartCharacter());
      while (!is(first, "when") && !is(first, "then")) {
        first++;
      }
      if (is(first, "when")) {
        first++;
        for (int at = first; !is(at, "then"); ) {
          at = addCondition(at);
        }
      }
    }

    /** Adds the probes of the condition at a token index, and returns the next index. */
    private int addCondition(int start) {
      int open = start;
      while (!is(open, "(") && !is(open, "then")) {
        open++;
      }
      if (is(open, "then")) {
        return open;
      }
      int close = closing(open);
      int end = close + 1;
      while (CONTINUATIONS.contains(source.token(end).text())) {
        end = endOfContinuation(end);
      }
      boolean plain = open > start && IntStream.range(start, open).noneMatch(this::isQuantifier);
      // With 'from' or 'or', probe only the whole condition. A probe with only some of the
      // constraints would match different facts.
      // Positional arguments, which end with a semicolon, cannot be shortened either.
      if (plain
          && IntStream.range(open, close).noneMatch(at -> is(at, ";"))
          && IntStream.range(close + 1, end)
              .noneMatch(at -> is(at, "from") || is(at, "or") || is(at, "||"))) {
        addConstraints(start, open, close);
      } else if (end == close + 1 && source.token(start).text().matches("acc|accumulate")) {
        addResults(start, open, close);
      }
      addProbe(start, end, "");
      return is(end, ";") ? end + 1 : end;
    }

    /** Adds a probe for each constraint of a pattern except the last. */
    private void addConstraints(int start, int open, int close) {
      boolean constrained = false;
      int from = open + 1;
      for (int at = from; at <= close; at = is(at, "(") ? closing(at) + 1 : at + 1) {
        if (is(at, ",") || at == close) {
          boolean binds = is(from + 1, ":");
          if (binds) {
            variables.add(source.token(from).text());
          }
          constrained |= !binds || at - from > 3;
          if (at < close && constrained) {
            addProbe(start, at, " )");
            constrained = false;
          }
          from = at + 1;
        }
      }
    }

    /** Binds the results of an {@code accumulate}, and probes it without its constraints. */
    private void addResults(int start, int open, int close) {
      int semicolons = 0;
      for (int at = open + 1; at < close; at = is(at, "(") ? closing(at) + 1 : at + 1) {
        if (semicolons == 1 && is(at + 1, ":")) {
          variables.add(source.token(at).text());
        } else if (is(at, ";") && ++semicolons == 2) {
          addProbe(start, at, " )");
        }
      }
    }

    /** Returns the index of the token after the {@code over}, {@code from} or {@code or} clause. */
    private int endOfContinuation(int keyword) {
      int at = keyword + 1;
      if (is(keyword, "from")) {
        return is(at, "window") ? at + 2 : endOfExpression(at);
      }
      while (!is(at, "(")) {
        at++;
      }
      return closing(at) + 1;
    }

    private void addProbe(int start, int end, String suffix) {
      String name = "probe %s of %08x".formatted(probes.size(), source.text().hashCode());
      String condition =
          slice(start, end).replaceAll("\\s+", " ") + (suffix.isEmpty() ? "" : ", ... )");
      String parent =
          rule.getParentName() == null ? "" : " extends \"" + rule.getParentName() + "\"";
      String bindings =
          variables.stream()
              .map(variable -> " + \" %1$s=\" + %1$s".formatted(variable))
              .collect(Collectors.joining());
      text.append("rule \"%s\"%s when %s%s\n".formatted(name, parent, slice(first, end), suffix))
          .append(
              "then insertLogical( new %s( %s, \"\"%s ) ); end\n"
                  .formatted(TYPE, probes.size(), bindings));
      probes.add(new Probe(name, rule.getName(), source.token(end - 1).line(), condition));
    }

    private boolean isQuantifier(int index) {
      return QUANTIFIERS.contains(source.token(index).text());
    }
  }

  private String slice(int start, int end) {
    Token last = source.token(end - 1);
    return source
        .text()
        .substring(source.token(start).offset(), last.offset() + last.text().length());
  }

  /** Returns the index of the token after an expression: a semicolon or an unconnected word. */
  private int endOfExpression(int start) {
    int at = start;
    do {
      at = is(at, "(") ? closing(at) + 1 : at + 1;
    } while (!is(at, ";") && !(source.token(at).isWord() && endsOperand(source.token(at - 1))));
    return at;
  }

  private static boolean endsOperand(Token token) {
    return token.isWord() ? !token.is("new") : token.text().matches(".*[\\w\"')\\]]");
  }

  /** Returns the token index of the parenthesis that closes the one at {@code open}. */
  private int closing(int open) {
    int at = open;
    for (int depth = 1; depth > 0; ) {
      at++;
      depth += is(at, "(") ? 1 : is(at, ")") ? -1 : 0;
    }
    return at;
  }

  private boolean is(int index, String expected) {
    return source.token(index).is(expected);
  }
}
