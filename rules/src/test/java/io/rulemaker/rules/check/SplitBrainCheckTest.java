package io.rulemaker.rules.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which constant conclusions need {@code EndangersData}. */
class SplitBrainCheckTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | Quorum()                                             | QuorumDemand( "Ignore" )
          0 | Quorum()                                             | QuorumDemand( "freeze" )
          1 | Quorum()                                             | OnFailDemand( "a", "stop", "ignore" )
          1 | Quorum()                                             | OnFailDemand( "a", "demote", "ignore" )
          0 | Quorum()                                             | OnFailDemand( "a", "stop", "block" )
          0 | Quorum()                                             | OnFailDemand( "a", "monitor", "ignore" )
          1 | OnFailSetting( task == "stop" )                    | FailureReaction( "ignore" )
          1 | OnFailSetting( task != "stop" )                    | FailureReaction( "ignore" )
          0 | OnFailSetting( task in ( "monitor", "start" ) )    | FailureReaction( "ignore" )
          0 | OnFailSetting( onFail == "ignore" )                | FailureReaction( "ignore" )
          1 | QuorumSetting( !quorate )                            | QuorumPosture( "ignore" )
          0 | QuorumSetting( policy == "ignore" )                  | QuorumPosture( "ignore" )
          """)
  void requiresAnnotationOnlyForRiskyConstants(int expected, String condition, String conclusion) {
    String text =
        """
        package %s;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.demand.*;
        import io.rulemaker.rules.observe.*;
        rule "r" when %s then insertLogical( new %s ); end
        """
            .formatted(
                condition.equals("Quorum()") ? "site" : "io.rulemaker.policies.observe",
                condition,
                conclusion);
    assertEquals(expected, problems(text).size());
    assertEquals(List.of(), problems(text.replace(" when", " @EndangersData when")));
  }

  private static List<Diagnostic> problems(String text) {
    CheckedPolicy checked = Policies.check(text);
    assertEquals(List.of(), checked.problems());
    return SplitBrainCheck.problems(checked.summary());
  }
}
