package io.rulemaker.rules.check;

import static java.util.stream.Collectors.toCollection;
import static org.drools.mvel.parser.GeneratedMvelParserConstants.EOF;
import static org.drools.mvel.parser.GeneratedMvelParserConstants.SEMICOLON;

import com.github.javaparser.ParseResult;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.Expression;
import io.rulemaker.rules.check.ParsedPolicy.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.mvel.parser.DrlxParser;
import org.drools.mvel.parser.GeneratedMvelParserTokenManager;
import org.drools.mvel.parser.MvelParser;
import org.drools.mvel.parser.ParseException;
import org.drools.mvel.parser.ParseStart;
import org.drools.mvel.parser.Providers;
import org.drools.mvel.parser.SimpleCharStream;
import org.drools.mvel.parser.Token;
import org.drools.mvel.parser.TokenMgrException;
import org.drools.mvel.parser.ast.expr.DrlxExpression;
import org.drools.mvel.parser.ast.expr.FullyQualifiedInlineCastExpr;
import org.drools.mvel.parser.ast.expr.HalfPointFreeExpr;
import org.drools.mvel.parser.ast.expr.ListCreationLiteralExpression;
import org.drools.mvel.parser.ast.expr.ListCreationLiteralExpressionElement;
import org.drools.mvel.parser.ast.expr.MapCreationLiteralExpression;
import org.drools.mvel.parser.ast.expr.MapCreationLiteralExpressionKeyValuePair;
import org.drools.mvel.parser.ast.expr.ModifyStatement;
import org.drools.mvel.parser.ast.expr.OOPathChunk;
import org.drools.mvel.parser.ast.expr.OOPathExpr;
import org.drools.mvel.parser.ast.expr.PointFreeExpr;
import org.drools.mvel.parser.ast.expr.WithStatement;

/**
 * Parses the code that is embedded in a policy with the parser that Drools' compiler uses. That
 * parser records no positions, and some of its nodes do not list their operands as children, so
 * this class adds the positions and the missing parent links.
 */
final class CodeParser {
  private static final ParseStart<DrlxExpression> CONSTRAINT =
      DrlxParser.buildDrlxParserWithArguments(
          Stream.concat(
                  Stream.of(
                      "in", "contains", "excludes", "matches", "memberOf", "soundslike", "str"),
                  Comparison.TEMPORAL.stream())
              .toList());

  /** Matches a unification ({@code $x := field}), which must be rewritten before parsing. */
  static final Pattern UNIFICATION = Pattern.compile("^(\\s*[\\w$]+\\s*):=");

  /** The maximum length of a fragment. Parsing time is quadratic in the length. */
  private static final int MAX_LENGTH = 20_000;

  /** Replaces the text of a token that belongs to a node that has been found. */
  private static final String USED = "";

  private final SourceText source;
  private final String text;
  private final int offset;

  /** The offset in the text at which each line of the parser's input starts. */
  private final List<Integer> lineStarts = new ArrayList<>();

  /** The tokens of the parser's input, without semicolons. */
  private final List<Token> tokens = new ArrayList<>();

  /** Creates a parser for a fragment that starts at an offset in the file. */
  CodeParser(SourceText source, String text, int offset) {
    this.source = source;
    this.text = text;
    this.offset = offset;
  }

  /** Parses a constraint or an expression; throws a {@link Mistake} if it is invalid. */
  Node expression() {
    return parse(CONSTRAINT, UNIFICATION.matcher(text).replaceFirst("$1: "), 0);
  }

  /** Parses a list of statements; throws a {@link Mistake} if it is invalid. */
  Node block() {
    return parse(ParseStart.BLOCK, "{" + text + "\n}", 1);
  }

  private Node parse(ParseStart<? extends Node> start, String input, int prefixLength) {
    if (text.length() > MAX_LENGTH) {
      throw new Mistake(
          source.line(offset),
          "this expression or block has more than %s characters; split it",
          MAX_LENGTH);
    }
    lineStarts.add(-prefixLength);
    for (int at = input.indexOf('\n'); at >= 0; at = input.indexOf('\n', at + 1)) {
      lineStarts.add(at + 1 - prefixLength);
    }
    scan(input, tokens);
    MvelParser parser = new MvelParser(new ParserConfiguration().setAttributeComments(false), true);
    ParseResult<? extends Node> result = parser.parse(start, Providers.provider(input));
    if (!result.isSuccessful()) {
      int at =
          result.getProblem(0).getCause().orElse(null) instanceof ParseException e
                  && e.currentToken != null
              ? offset(e.currentToken.next.beginLine, e.currentToken.next.beginColumn)
              : tokens.isEmpty() ? 0 : end(tokens.get(tokens.size() - 1));
      throw SyntaxErrors.explain(source, offset + at);
    }
    Node tree = result.getResult().orElseThrow();
    linkOperands(tree);
    locate(tree, 0, tokens.size());
    return tree;
  }

  /** Returns the offset in the text of a 1-based line and column of the parser's input. */
  private int offset(int line, int column) {
    return Math.max(0, Math.min(text.length(), lineStarts.get(Math.max(0, line - 1)) + column - 1));
  }

  private int end(Token token) {
    return offset(token.endLine, token.endColumn + 1);
  }

  /** Adds the tokens of some code to a list, without semicolons, which are optional in a policy. */
  private void scan(String code, List<Token> into) {
    SimpleCharStream input = new SimpleCharStream(Providers.provider(code));
    var lexer = new GeneratedMvelParserTokenManager(input);
    try {
      for (Token token = lexer.getNextToken(); token.kind != EOF; token = lexer.getNextToken()) {
        if (token.kind != SEMICOLON) {
          into.add(token);
        }
      }
    } catch (TokenMgrException e) {
      // The parser fails at the same character, and reports it.
    } catch (AssertionError e) {
      // Drools' lexer throws this error for the keywords that it does not support.
      String word = input.getImage();
      throw new Mistake(
          source.line(offset) + input.getBeginLine() - 1,
          "the keyword '%s' cannot be used here; %s",
          word,
          word.matches("enum|record")
              ? "define a type outside the rule with 'declare' or 'declare enum', or choose another"
                  + " name"
              : "remove it, or choose another name");
    }
  }

  private static void linkOperands(Node node) {
    operands(node).stream()
        .filter(Objects::nonNull)
        .forEach(operand -> operand.setParentNode(node));
    List.copyOf(node.getChildNodes()).forEach(CodeParser::linkOperands);
  }

  /**
   * Records the positions of a node and its descendants, given the range of its tokens. A child is
   * found by searching that range for its printed form. The longest children are found first,
   * because they may contain the text of the others. A child that is printed differently than it
   * was written begins at its first token, and extends to the next child.
   */
  private void locate(Node node, int from, int to) {
    node.setData(ParsedPolicy.SPAN, span(from, to));
    List<String> unused = images(tokens.subList(from, to));
    List<Child> children = new ArrayList<>();
    for (Node child : node.getChildNodes()) {
      List<Token> printed = new ArrayList<>();
      scan(Expressions.source(child), printed);
      children.add(new Child(child, children.size(), images(printed)));
    }
    children.sort(Comparator.comparingInt(child -> -child.tokens().size()));
    List<Child> reformatted = new ArrayList<>();
    for (Child child : children) {
      int at = Collections.indexOfSubList(unused, child.tokens());
      if (at < 0) {
        reformatted.add(child);
      } else {
        int end = at + child.tokens().size();
        Collections.fill(unused.subList(at, end), USED);
        locate(child.node(), from + at, from + end);
      }
    }
    reformatted.sort(Comparator.comparingInt(Child::index));
    for (Child child : reformatted) {
      int at = unused.indexOf(child.tokens().get(0));
      if (at < 0) {
        locate(child.node(), from, to);
      } else {
        int length = unused.subList(at, unused.size()).indexOf(USED);
        unused.set(at, USED);
        locate(child.node(), from + at, length < 0 ? to : from + at + length);
      }
    }
  }

  private record Child(Node node, int index, List<String> tokens) {}

  private static List<String> images(List<Token> tokens) {
    return tokens.stream().map(token -> token.image).collect(toCollection(ArrayList::new));
  }

  private Span span(int from, int to) {
    if (from == to) {
      return new Span(0, text.length(), source.line(offset));
    }
    Token first = tokens.get(from);
    return new Span(
        offset(first.beginLine, first.beginColumn),
        end(tokens.get(to - 1)),
        source.line(offset) + first.beginLine - 1);
  }

  private static List<? extends Node> operands(Node node) {
    if (node instanceof DrlxExpression binding) {
      return Arrays.asList(binding.getExpr());
    } else if (node instanceof PointFreeExpr test) {
      return Stream.concat(Stream.of(test.getLeft()), test.getRight().stream()).toList();
    } else if (node instanceof HalfPointFreeExpr test) {
      return test.getRight();
    } else if (node instanceof FullyQualifiedInlineCastExpr cast) {
      Stream<Expression> arguments =
          cast.hasArguments() ? cast.getArguments().stream() : Stream.of();
      return Stream.concat(Stream.of(cast.getScope()), arguments).toList();
    } else if (node instanceof OOPathExpr path) {
      return path.getChunks();
    } else if (node instanceof OOPathChunk chunk) {
      return chunk.getConditions();
    } else if (node instanceof ModifyStatement modify) {
      return Arrays.asList(modify.getModifyObject());
    } else if (node instanceof WithStatement with) {
      return Arrays.asList(with.getWithObject());
    } else if (node instanceof ListCreationLiteralExpression list) {
      return list.getExpressions();
    } else if (node instanceof ListCreationLiteralExpressionElement element) {
      return Arrays.asList(element.getValue());
    } else if (node instanceof MapCreationLiteralExpression map) {
      return map.getExpressions();
    } else if (node instanceof MapCreationLiteralExpressionKeyValuePair entry) {
      return Arrays.asList(entry.getKey(), entry.getValue());
    }
    return List.of();
  }
}
