package io.rulemaker.rules.check;

import com.github.javaparser.ast.DataKey;
import com.github.javaparser.ast.Node;
import java.util.List;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.PackageDescr;

/**
 * The syntax trees of a policy file that has no syntax errors.
 *
 * @param text the DRL source that was parsed
 * @param descriptor the tree of the DRL parser, which keeps embedded code as text
 * @param code the parsed form of that code. Annotation values, rule attributes, window parameters
 *     and the arguments of enum constants are only in the descriptor.
 */
public record ParsedPolicy(String text, PackageDescr descriptor, List<Code> code) {
  /** Holds the file line of a code fragment's first line, on the root of its tree. */
  static final DataKey<Integer> FIRST_LINE = new DataKey<>() {};

  /**
   * A constraint, expression or block in a policy.
   *
   * @param owner the descriptor that contains the text, such as a rule for its consequence
   * @param text the text as the descriptor has it
   * @param tree a {@code DrlxExpression} for a constraint or expression, or a {@code BlockStmt}
   */
  public record Code(BaseDescr owner, String text, Node tree) {}

  /** Returns the 1-based file line of a node in one of the {@link #code} trees. */
  public static int line(Node node) {
    int first = node.findRootNode().findData(FIRST_LINE).orElse(1);
    Node located = node;
    while (located.getBegin().isEmpty() && located.getParentNode().isPresent()) {
      located = located.getParentNode().get();
    }
    return first + located.getBegin().map(begin -> begin.line - 1).orElse(0);
  }
}
