package io.rulemaker.rules.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.BuiltInTexts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an override cannot rely on a fact or a name that the scheduler never supplies. */
class QuestionsTest {
  private static String problems(String phase, String conditions, String conclusion) {
    String text =
        """
        package io.rulemaker.policies.%1$s;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.%1$s.*;
        declare Seen end
        query here() Subject( node == "n1" ) end
        rule "r" @EndangersData when %2$s then insertLogical( new %3$s ); end
        """
            .formatted(phase, conditions, conclusion);
    return PolicyChecker.check(text, BuiltInTexts.all().values()).problems().toString();
  }

  @Test
  void acceptsExactlyTheFilledFieldsOfSubject() {
    Questions.SUBJECT_FIELDS.forEach(
        (type, filled) -> {
          String phase = Vocabulary.simpleName(Vocabulary.find(type).getPackageName());
          for (String field : List.of("resource", "node")) {
            String problems = problems(phase, type + "() Subject( $x : " + field + " )", "Seen()");
            assertEquals(
                filled.contains(field), problems.equals("[]"), type + "." + field + problems);
          }
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          order   | OrderSetting() not Subject( node == "n1" )           | SymmetricOrder()       | Subject.node
          order   | $s : Subject() ClusterNode( name == $s.node() )      | SymmetricOrder()       | Subject.node
          order   | OrderSetting() here()                                | SymmetricOrder()       | Subject.node
          fence   | Subject( resource == "db" )                          | CanBeFenced()          | Subject.resource
          place   | Subject( $r : resource )                             | NodeBan( $r, "", "" )  | whole cluster
          observe | OnFailSetting() QuorumSetting()                      | Seen()                 | never present together
          observe | OnFailSetting()                                      | FenceReason( "why" )   | has no effect
          order   | Subject( resource == "node" ) Running( node == "a" ) | SymmetricOrder()       | []
          """)
  void reportsRuleThatCannotWork(String phase, String conditions, String conclusion, String text) {
    String problems = problems(phase, conditions, conclusion);
    assertTrue(problems.contains(text), problems);
  }
}
