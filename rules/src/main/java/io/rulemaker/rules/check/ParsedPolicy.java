package io.rulemaker.rules.check;

import com.github.javaparser.ast.DataKey;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.Expression;
import java.util.List;
import java.util.Set;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.PackageDescr;

/**
 * The syntax trees of a policy file that has no syntax errors.
 *
 * @param text the DRL source that was parsed
 * @param descriptor the tree of the DRL parser, which keeps embedded code as text
 * @param code the parsed form of that code. Annotation values, rule attributes, window parameters,
 *     inline accumulate code and the arguments of enum constants are only in the descriptor.
 */
public record ParsedPolicy(String text, PackageDescr descriptor, List<Code> code) {
  static final DataKey<Span> SPAN = new DataKey<>() {};
  static final DataKey<Type> TYPE = new DataKey<>() {};
  static final DataKey<Set<String>> BOUND_VARIABLES = new DataKey<>() {};

  /**
   * A constraint, expression or block in a policy.
   *
   * @param owner the descriptor that contains the text, such as a rule for its consequence
   * @param text the text as the descriptor has it
   * @param tree a {@code DrlxExpression} for a constraint or expression, or a {@code BlockStmt}
   */
  public record Code(BaseDescr owner, String text, Node tree) {}

  /**
   * The position of a node.
   *
   * @param start the offset of its first character in {@link Code#text}
   * @param end the offset after its last character
   * @param line the 1-based line of its first character in the file
   */
  public record Span(int start, int end, int line) {}

  /** Returns the position of a node in one of the {@link #code} trees. */
  public static Span span(Node node) {
    return node.getData(SPAN);
  }

  /** Returns the 1-based file line of a node in one of the {@link #code} trees. */
  public static int line(Node node) {
    return node.findData(SPAN).map(Span::line).orElse(1);
  }

  /** Returns the variables that are already bound at a query call, given one of its arguments. */
  public static Set<String> boundVariables(Node argument) {
    return argument.findData(BOUND_VARIABLES).orElse(Set.of());
  }

  /**
   * Returns the type that the checker inferred for an expression: {@code Number} for all numeric
   * types, and {@code Object} if the type is unknown or declared in the policy.
   */
  public static Class<?> type(Expression expression) {
    return Expressions.type(expression).raw();
  }
}
