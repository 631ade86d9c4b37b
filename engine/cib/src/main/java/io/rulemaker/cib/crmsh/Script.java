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
   * Parses a crmsh text that describes a whole cluster. Unless it begins with a statement, its
   * commands were pasted with the root prompt.
   */
  public static Script parseCluster(String text) throws EditException {
    return parse(CrmshLoader.beginsWithStatement(text) ? text : Prompts.withoutRootPrompts(text));
  }

  /** Parses a pcs script. If no line calls pcs, its commands were pasted with the root prompt. */
  public static Script parsePcs(String text) throws EditException {
    Script script = parse(text);
    return script.statements.stream().anyMatch(each -> each.verb().matches("pcs|crm_attribute"))
        ? script
        : parse(Prompts.withoutRootPrompts(text));
  }
}
