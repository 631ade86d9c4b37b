package io.rulemaker.rules.check;

import io.rulemaker.rules.check.SourceText.Token;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What can be written at a position in a policy. Only the tokens before that position are read, so
 * the rule may be unfinished and the rest of the file invalid.
 *
 * @param start the offset at which the word at the position, or the text of the rule name, begins
 * @param end the offset after that word or name
 * @param type the type whose fields, constants or methods are meant; null if there is none
 * @param variables the variables that the rule has bound so far
 * @param names what the string at the position names
 * @param call the innermost call of a conclusion around the position
 */
public record Cursor(
    Place place,
    int start,
    int end,
    Class<?> type,
    List<String> variables,
    Optional<NameKind> names,
    Optional<Call> call) {
  /** The functions that can follow the pattern of an {@code accumulate}. */
  public static final List<String> ACCUMULATE_FUNCTIONS = ConditionChecker.ACCUMULATE_FUNCTIONS;

  private Cursor(Place place, int start, int end) {
    this(place, start, end, null, List.of(), Optional.empty(), Optional.empty());
  }

  /** The kind of word that is expected. */
  public enum Place {
    /** A comment, a string, or the text outside the conditions and consequence of a rule. */
    NONE,
    /** The quoted name of a rule. */
    RULE_NAME,
    /** A string that names something in the cluster. */
    NAME,
    /** The function of an {@code accumulate}. */
    ACCUMULATE_FUNCTION,
    /** The type of a pattern. */
    PATTERN,
    /** An expression in a pattern of the {@code type}. */
    CONSTRAINT,
    /** The value that a field of the enum {@code type} is compared with. */
    ENUM_VALUE,
    /** A constant or factory method of the {@code type}, after its name and a dot. */
    STATIC_MEMBER,
    /** A field or option of a value of the {@code type}, after a dot. */
    MEMBER,
    /** The type after {@code new}. */
    CONCLUSION,
    /** Any other expression. */
    EXPRESSION
  }

  private static final Pattern RULE_START = Pattern.compile("(?m)^[ \\t]*(rule|query)[ \\t]");
  private static final Set<String> QUANTIFIERS =
      Set.of("not", "exists", "forall", "accumulate", "acc", "groupby", "collect", "and", "or");

  /** Analyzes a position, which is an offset between 0 and the length of the text. */
  public static Cursor at(String text, int offset) {
    int start = offset;
    int end = offset;
    while (start > 0 && Character.isJavaIdentifierPart(text.charAt(start - 1))) {
      start--;
    }
    while (end < text.length() && Character.isJavaIdentifierPart(text.charAt(end))) {
      end++;
    }
    int from =
        RULE_START
            .matcher(text)
            .region(0, start)
            .results()
            .mapToInt(MatchResult::start)
            .max()
            .orElse(0);
    String before = text.substring(from, start).replace('\uFEFF', ' ');
    // The added word or quote is a token of its own, unless the position is in a comment.
    SourceText source = tokenize(before + " x");
    if (source != null && !source.token(source.indexAt(before.length())).is("")) {
      return new Reader(source, source.indexAt(before.length())).cursor(start, end);
    }
    source = tokenize(before + "\"");
    int string = source == null ? 0 : source.indexAt(before.length() + 1) - 1;
    if (string <= 0 || !source.token(string).isString()) {
      return new Cursor(Place.NONE, start, end);
    }
    int textStart = from + source.token(string).offset() + 1;
    int textEnd = offset + text.substring(offset).split("[\"\r\n]", 2)[0].length();
    return source.token(string - 1).is("rule")
        ? new Cursor(Place.RULE_NAME, textStart, textEnd)
        : new Reader(source, string).inString(textStart, textEnd);
  }

  private static SourceText tokenize(String text) {
    try {
      return new SourceText(text);
    } catch (Mistake e) {
      return null;
    }
  }

  /** An open parenthesis, and the separators that have followed it on its level. */
  private static final class Parenthesis {
    /** The word before the parenthesis. */
    final String name;

    /** The type whose constructor or method it calls; null if there is none. */
    final Class<?> owner;

    int commas;
    int semicolons;

    Parenthesis(String name, Class<?> owner) {
      this.name = name;
      this.owner = owner;
    }
  }

  /** Follows the sections, parentheses and bindings of a rule up to a token. */
  private static final class Reader {
    private final SourceText source;
    private final int index;

    /** The token before each open parenthesis, innermost first. */
    private final Deque<String> open = new ArrayDeque<>();

    /** The record type of each variable; null for other variables. */
    private final Map<String, Class<?>> variables = new LinkedHashMap<>();

    /** The open parentheses, in the order of {@link #open}. */
    private final Deque<Parenthesis> parentheses = new ArrayDeque<>();

    private String section = "";

    /** The type of the conclusion that the last closing parenthesis completed, or null. */
    private Class<?> completed;

    Reader(SourceText source, int index) {
      this.source = source;
      this.index = index;
      for (int i = 0; i < index; i++) {
        read(i);
      }
    }

    private void read(int at) {
      Token token = source.token(at);
      if (token.is("(")) {
        boolean option = source.token(at - 2).is(".") && source.token(at - 3).is(")");
        open.push(
            option && completed != null ? completed.getSimpleName() : source.token(at - 1).text());
        String name = source.token(at - 1).text();
        Class<?> owner =
            option
                ? completed
                : record(source.token(at - 2).is(".") ? source.token(at - 3).text() : name);
        parentheses.push(new Parenthesis(name, owner));
      } else if (token.is(",") && !open.isEmpty()) {
        parentheses.peek().commas++;
      } else if (token.is(";") && !open.isEmpty()) {
        parentheses.peek().semicolons++;
      } else if (token.is(")") && !open.isEmpty()) {
        parentheses.pop();
        completed = record(open.pop());
      } else if (token.text().matches("when|end|query") && open.isEmpty()
          || token.is("then") && (open.isEmpty() || source.token(at - 1).line() < token.line())) {
        section = token.text();
        open.clear();
        parentheses.clear();
      } else if (token.text().startsWith("$") && source.token(at + 1).is(":")) {
        variables.put(token.text(), record(source.token(at + 2).text()));
      }
    }

    private static Class<?> record(String name) {
      return Vocabulary.ofBuiltInRules(name).orElse(null);
    }

    private String back(int tokens) {
      return source.token(index - tokens).text();
    }

    Cursor cursor(int start, int end) {
      Class<?> type = null;
      Place place;
      if (section.isEmpty() || section.equals("end")) {
        place = Place.NONE;
      } else if (back(1).equals(".")) {
        type = Vocabulary.find(back(2));
        place = type == null ? Place.MEMBER : Place.STATIC_MEMBER;
        type = type != null ? type : back(2).equals(")") ? completed : variables.get(back(2));
      } else if (section.equals("then")) {
        place = back(1).equals("new") ? Place.CONCLUSION : Place.EXPRESSION;
      } else if (inAccumulate()) {
        place = parentheses.peek().semicolons > 1 ? Place.EXPRESSION : Place.ACCUMULATE_FUNCTION;
      } else {
        type = patternType();
        Class<?> compared = type == null ? null : comparedEnum(type);
        if (compared != null) {
          type = compared;
          place = Place.ENUM_VALUE;
        } else {
          place =
              type != null ? Place.CONSTRAINT : expectsPattern() ? Place.PATTERN : Place.EXPRESSION;
        }
      }
      return new Cursor(
          place, start, end, type, List.copyOf(variables.keySet()), Optional.empty(), call());
    }

    /** Returns the cursor in the string that is the current token. */
    Cursor inString(int start, int end) {
      Class<?> fact = patternType();
      Optional<NameKind> names =
          section.equals("then")
              ? Optional.ofNullable(parentheses.peek()).flatMap(Reader::call).flatMap(Call::names)
              : comparedField()
                  .filter(field -> fact != null)
                  .flatMap(field -> NameKind.of(fact, field));
      return new Cursor(
          names.isPresent() ? Place.NAME : Place.NONE, start, end, null, List.of(), names, call());
    }

    private Optional<Call> call() {
      return parentheses.stream()
          .filter(each -> section.equals("then"))
          .flatMap(each -> call(each).stream())
          .findFirst();
    }

    private static Optional<Call> call(Parenthesis at) {
      return Optional.ofNullable(at.owner).flatMap(type -> Call.of(type, at.name, at.commas));
    }

    private Class<?> patternType() {
      return open.stream()
          .<Class<?>>flatMap(name -> Stream.ofNullable(record(name)))
          .findFirst()
          .orElse(null);
    }

    /** Returns whether the position follows the pattern of an {@code accumulate}. */
    private boolean inAccumulate() {
      Parenthesis inner = parentheses.peek();
      return inner != null
          && inner.name.matches("accumulate|acc")
          && inner.commas + inner.semicolons > 0;
    }

    private boolean expectsPattern() {
      return open.isEmpty() || QUANTIFIERS.contains(open.peek()) || !open.peek().matches("\\w+");
    }

    /** Returns the field before {@code ==}, {@code !=} or {@code in}. */
    private Optional<String> comparedField() {
      int operator = 1;
      while ("in".equals(open.peek()) && !back(operator).equals("in")) {
        operator++;
      }
      String field = back(back(operator + 1).equals("not") ? operator + 2 : operator + 1);
      return back(operator).matches("==|!=|in") ? Optional.of(field) : Optional.empty();
    }

    /** Returns the type of the compared field, if it is an enum. */
    private Class<?> comparedEnum(Class<?> fact) {
      String field = comparedField().orElse("");
      return Stream.of(fact.getRecordComponents())
          .filter(each -> each.getName().equals(field))
          .<Class<?>>map(RecordComponent::getType)
          .filter(Class::isEnum)
          .findFirst()
          .orElse(null);
    }
  }
}
