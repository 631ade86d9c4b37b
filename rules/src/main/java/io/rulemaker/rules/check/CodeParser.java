package io.rulemaker.rules.check;

import com.github.javaparser.ParseResult;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.TokenRange;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.Expression;
import io.rulemaker.rules.check.ParsedPolicy.Span;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.mvel.parser.DrlxParser;
import org.drools.mvel.parser.GeneratedMvelParserConstants;
import org.drools.mvel.parser.JavaToken;
import org.drools.mvel.parser.MvelParser;
import org.drools.mvel.parser.ParseException;
import org.drools.mvel.parser.ParseStart;
import org.drools.mvel.parser.Providers;
import org.drools.mvel.parser.Token;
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

  private final SourceText source;
  private final String text;
  private final int offset;

  /** The offset in the text at which each line of the parser's input starts. */
  private final List<Integer> lineStarts = new ArrayList<>();

  private final Map<String, Span> spans = new IdentityHashMap<>();

  /** The offset in the text after the last token that was read. */
  private int tokensEnd;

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

  private Node parse(ParseStart<?> start, String input, int prefixLength) {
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
    MvelParser parser = new MvelParser(new ParserConfiguration().setAttributeComments(false), true);
    ParseResult<Node> result = parser.parse(withPositions(start), Providers.provider(input));
    if (!result.isSuccessful()) {
      int at =
          result.getProblem(0).getCause().orElse(null) instanceof ParseException e
                  && e.currentToken != null
              ? offset(e.currentToken.next.beginLine, e.currentToken.next.beginColumn)
              : tokensEnd;
      throw SyntaxErrors.explain(source, offset + at);
    }
    Node tree = result.getResult().orElseThrow();
    complete(tree, new Span(0, text.length(), source.line(offset)));
    return tree;
  }

  /** Returns the offset in the text of a 1-based line and column of the parser's input. */
  private int offset(int line, int column) {
    return Math.max(0, Math.min(text.length(), lineStarts.get(Math.max(0, line - 1)) + column - 1));
  }

  /** Wraps a parser entry point so that it calls {@link #labelTokens} before parsing. */
  @SuppressWarnings("unchecked")
  private ParseStart<Node> withPositions(ParseStart<?> start) {
    // A lambda cannot implement the interface, because its parameter type is not public.
    InvocationHandler handler =
        (proxy, parse, arguments) -> {
          try {
            labelTokens(arguments[0]);
            return parse.invoke(start, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return (ParseStart<Node>)
        Proxy.newProxyInstance(
            ParseStart.class.getClassLoader(), new Class<?>[] {ParseStart.class}, handler);
  }

  /**
   * Records the position of each token. Syntax nodes keep only a token's text, so each token gets
   * its own {@code String} instance, whose identity is the key for the position.
   */
  private void labelTokens(Object parser) throws ReflectiveOperationException {
    Method read = parser.getClass().getMethod("getToken", int.class);
    Field visible = Token.class.getSuperclass().getDeclaredField("javaToken");
    AccessibleObject.setAccessible(new AccessibleObject[] {read, visible}, true);
    Token token = (Token) read.invoke(parser, 1);
    for (int count = 2; token.kind != GeneratedMvelParserConstants.EOF; count++) {
      String label = String.valueOf(token.image.toCharArray());
      visible.set(token, new JavaToken(token.kind, label));
      tokensEnd = offset(token.endLine, token.endColumn + 1);
      int line = source.line(offset) + token.beginLine - 1;
      spans.put(label, new Span(offset(token.beginLine, token.beginColumn), tokensEnd, line));
      token = (Token) read.invoke(parser, count);
    }
  }

  private void complete(Node node, Span enclosing) {
    Span span = node.getTokenRange().map(this::span).orElse(enclosing);
    operands(node).stream()
        .filter(Objects::nonNull)
        .forEach(operand -> operand.setParentNode(node));
    for (Node child : List.copyOf(node.getChildNodes())) {
      complete(child, span);
      // The ranges of Drools' own node types do not always cover their operands.
      Span inner = ParsedPolicy.span(child);
      Span first = inner.start() < span.start() ? inner : span;
      span = new Span(first.start(), Math.max(span.end(), inner.end()), first.line());
    }
    node.setData(ParsedPolicy.SPAN, span);
  }

  /** Returns the position of a range; null if it includes the end of the input. */
  private Span span(TokenRange range) {
    Span first = spans.get(range.getBegin().getText());
    Span last = spans.get(range.getEnd().getText());
    return first == null || last == null ? null : new Span(first.start(), last.end(), first.line());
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
