package io.rulemaker.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.check.ClusterNames;
import io.rulemaker.rules.check.Cursor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests completion and hover. In each text, {@code ^} marks the position. */
class CompletionsTest {
  private static final Completions COMPLETIONS = new Completions();

  private static Cursor cursor(String marked) {
    return Cursor.at(text(marked), marked.indexOf('^'));
  }

  private static String text(String marked) {
    return marked.replace("^", "").replace('~', '\n');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule "r" when Node^                                         | NodeAttribute | OrderDemand
          rule "r" when Quorum() not ( ^                              | Running       | quorate
          rule "r" when accumulate( ^                                 | FailCount     | number
          rule "r" when Running( $n : no^ ) then end                  | node          | Running
          rule "r" when NodeAttribute( value == ")", number( ^        | value         | online
          rule "r" when Running( $n : node ) FailCount( node == ^     | $n            | role
          rule "r" when Running( role == ^                            | ResourceRole.PROMOTED | node
          rule "r" when Running( role not in ( ResourceRole.STARTED, ^ | ResourceRole.PROMOTED | node
          rule "r" when Running( role == ResourceRole.P^              | PROMOTED      | CLUSTER
          rule "r" when $f : FailCount() then f( $f.^                 | count         | online
          rule "r" when Quorum( ~then insertLogical( new ^            | NodeBan       | Running
          rule "r" when then ins^                                     | insertLogical | NodeBan
          rule "r" when then f( new OrderDemand( "a" ).withKind( "" ).^ | withActions | withRole
          rule "broken~rule "r" when Quorum( ^                        | quorate       | Quorum
          rule "r" when NodeAttribute( ^                              | compareVersions | insertLogical
          query q() Running( ^                                        | lost          | Running
          rule "an unclean ^                                          | an unclean node is fenced | Running
          package io.rulemaker.policies.order; rule "^"               | an ordering with kind=Optional, or with score 0 and no kind, is optional | an unclean node is fenced
          package io.rulemaker.policies.order; rule "r" when ^        | OrderSetting  | OnFailSetting
          package io.rulemaker.policies.order; rule "r" when then new ^ | OrderStrictness | NodeBan
          """)
  void offersWordsThatFit(String marked, String offered, String omitted) {
    List<String> words =
        COMPLETIONS
            .at(cursor(marked), text(marked), ClusterNames::new)
            .map(Completions.Word::label)
            .toList();

    assertTrue(words.contains(offered), words::toString);
    assertFalse(words.contains(omitted), words::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule "r" when Runn^ing()                          | the node
          rule "r" when ClusterNode( ^standby )             | whether it is in standby
          rule "r" when Running( role == Resource^Role.X )  | `PROMOTED`
          rule "r" when then new Node^Ban(                  | the resource
          rule "an uncl^ean node is fenced" when            | package io.rulemaker.policies.fence;
          rule "r" when Quorum( compare^Versions(           | is older
          """)
  void describesWord(String marked, String documentation) {
    String text = COMPLETIONS.describe(cursor(marked), text(marked)).orElseThrow().documentation();

    assertTrue(text.contains(documentation), text);
  }

  @Test
  void offersNothingInCommentsAndStrings() {
    for (String rest : List.of("// Running^", "/* Running^", "Running( node == \"Running^")) {
      String marked = "rule \"r\" when " + rest;
      assertEquals(
          0, COMPLETIONS.at(cursor(marked), text(marked), ClusterNames::new).count(), marked);
      assertTrue(COMPLETIONS.describe(cursor(marked), text(marked)).isEmpty(), marked);
    }
  }

  @Test
  void acceptsEveryPositionInEveryConstruct() throws IOException {
    String text =
        Files.readString(
            Path.of("../../rules/src/test/resources/io/rulemaker/rules/check/constructs.drl"));
    for (int offset = 0; offset <= text.length(); offset++) {
      Cursor cursor = Cursor.at(text, offset);
      assertTrue(cursor.start() <= offset && offset <= cursor.end(), "at " + offset);
    }
  }
}
