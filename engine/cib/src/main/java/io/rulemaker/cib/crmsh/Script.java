package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.edit.EditException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The statements of a crmsh text or a pcs script.
 *
 * @param warnings the lines that were ignored but may be meant as commands
 */
@NullMarked
public record Script(List<Statement> statements, List<String> warnings) {
  /** Parses a text in which every line that begins with {@code #} is a comment. */
  public static Script parse(String text) throws EditException {
    return new Lexer(text).read();
  }

  /**
   * Parses a text that describes a whole cluster. If it has nothing but comments, its commands were
   * pasted with the root prompt.
   */
  public static Script parseCluster(String text) throws EditException {
    Script script = parse(text);
    return script.statements.isEmpty() ? parse(Prompts.withoutRootPrompts(text)) : script;
  }
}
