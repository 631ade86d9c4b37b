package io.rulemaker.cli;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests policies and their unit tests as people save and paste them. */
class SavedPolicyProjectTest extends CommandInDirectory {
  private static final String POLICY =
      """
      rule "web avoids a release"
      when
          NodeAttribute( $node : node, name == "release", value.equals( "1.10" ) )
      then
          insertLogical( new LocationScore( "web", $node, -500, "old" ) );
      end
      """;

  @Test
  void unitTestSeesAliasesAndNumbersAsWritten() throws IOException {
    write("release.drl", POLICY);
    write(
        "tests.yaml",
        """
        - name: violated
          given:
            - NodeAttribute: {node: &old n1, name: release, value: 1.10}
          never:
            - LocationScore: {node: *old, score: -500}
        """);
    run(1, "policy", "test", directory.toString());
    assertMentions("expected no LocationScore");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "^|```drl\\\\n|:1: |Markdown",
        "end\\n|end\\\\n```|:7: |Markdown",
        "name ==|name\u00a0==|:3: |NO-BREAK SPACE",
        "-500|–500|:5: |(EN DASH); write -",
        "==|≥|:3: |write >=",
        "\"old\"|`old`|:5: |plain double quotes"
      })
  void pastedCharacterIsNamedWithItsLine(String clean, String pasted, String line, String cause)
      throws IOException {
    String text = POLICY.replaceFirst(clean, pasted.replace("\\\\n", "\n"));
    run(78, "policy", "check", write("pasted.drl", text));
    assertMentions("pasted.drl" + line, cause);
  }

  @Test
  void policyWithCapitalExtensionIsNotSkipped() throws IOException {
    write("RELEASE.DRL", POLICY.replace("NodeAttribute", "NodeAtribute"));
    run(78, "policy", "check", directory.toString());
    assertMentions("RELEASE.DRL", "NodeAtribute");
  }
}
