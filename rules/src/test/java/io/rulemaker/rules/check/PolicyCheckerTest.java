package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Policies.check;
import static io.rulemaker.rules.check.Policies.diagnostics;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.javaparser.ast.expr.Expression;
import io.rulemaker.rules.BuiltInTexts;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.check.ParsedPolicy.Code;
import io.rulemaker.rules.check.ParsedPolicy.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that valid policies pass, and that diagnostics and syntax trees have the right positions.
 */
class PolicyCheckerTest {
  private static final Path CONSTRUCTS =
      Path.of("src/test/resources/io/rulemaker/rules/check/constructs.drl");

  private static final String LONG_RULES =
      """
      package site;
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;

      function int twice( int x )
      {
          int y = x;
          return 2 * y;
      }

      rule "first"
      when
          ConfiguredResource( $r : id,
                              agent != 'lsb:none'  // a comment
                                && managed )
          accumulate( FailCount( resource == $r, $c : count );
                      $sum : sum( $c ) )
          ClusterNode( $n : name )
          eval( $sum > 1
                && $sum < 9 )
      then

          /* a comment
             on two lines */
          String reason = 'failures';
          insertLogical( new LocationScore( $r,
                                            $n,
                                            twice( 5 ),
                                            reason ) );
      end

      rule "second"
      when
          Running( $r : resource, $n : node )
      then
          insertLogical( new Stickiness( $r, $n, 7, "x" ) );
      end
      """;

  @Test
  void acceptsValidDroolsConstructs() throws IOException {
    assertEquals(List.of(), diagnostics(Files.readString(CONSTRUCTS)));
    assertEquals(List.of(), diagnostics(LONG_RULES));
  }

  @Test
  @Tag("long")
  void droolsCompilesTheConstructsThatTheCheckerAccepts() throws PolicyException {
    assertEquals(14, UserPolicies.compile(PolicySource.read(List.of(CONSTRUCTS))).size());
  }

  @Test
  void acceptsEditedCopiesOfAllBuiltInFiles() {
    BuiltInTexts.all()
        .forEach(
            (file, text) -> {
              String edited = text.replace("\nend", ";\nend");
              CheckedPolicy policy = check(edited.replace("@ProtectsData", "@EndangersData"));
              List<Diagnostic> problems = new ArrayList<>(policy.problems());
              if (file.startsWith("control/")) {
                assertTrue(
                    problems.removeIf(each -> each.message().contains("cannot be overridden")));
              }
              assertEquals(List.of(), problems, file);
              assertEquals(List.of(), policy.warnings(), file);
              assertEquals(BuiltInTexts.rules(text).size(), policy.summary().rules().size(), file);
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          2 * y         | 2 * z        | 8  | undefined variable 'z'
          int y = x;    | int y = ( x; | 7  | missing ')'
          agent !=      | agent =      | 14 | '=' is not a comparison operator
          'lsb:none'    | "lsb:none    | 14 | unterminated string
          && managed    | && manged    | 15 | did you mean 'managed'
          sum( $c )     | sum( $d )    | 17 | undefined variable '$d'
          $sum < 9      | $sun < 9     | 20 | did you mean '$sum'
          on two lines */ | on two lines | 23 | unterminated comment
          twice( 5 ),   | "5",         | 28 | must be a number
          twice( 5 ),   | twice( 5 )   | 29 | missing ',' before 'reason'
          reason ) );   | reason );    | 29 | missing ')'
          $n : node )   | $n : node    | 34 | missing ')'
          7, "x"        | 7            | 36 | wrong number of arguments
          """)
  void reportsTheLineOfTheMistake(String valid, String invalid, int line, String message) {
    for (String lineBreak : List.of("\n", "\r\n")) {
      List<Diagnostic> problems =
          check(LONG_RULES.replace(valid, invalid).replace("\n", lineBreak)).problems();
      assertEquals(1, problems.size(), problems::toString);
      assertEquals(line, problems.get(0).line(), problems::toString);
      assertTrue(problems.get(0).message().contains(message), problems::toString);
    }
  }

  @Test
  void reportsATextBlockWithItsAlternative() {
    assertEquals(
        List.of(
            "X x.drl:25: text blocks (\"\"\") are not supported;"
                + " write each line as a \"string\", and join them with +"),
        diagnostics(LONG_RULES.replace("'failures'", "\"\"\"\n  many\n  failures\"\"\"")));
    assertEquals(List.of(), diagnostics(LONG_RULES.replace("a comment", "a \"\"\" comment")));
  }

  @Test
  void reportsMissingEndWhereTheNextRuleStarts() {
    assertEquals(
        List.of("X x.drl:32: missing 'end' of rule 'first'; add it after the rule's last line"),
        diagnostics(LONG_RULES.replaceFirst("\nend", "\n")));
  }

  @Test
  void recordsPositionAndTypeOfEachExpression() {
    Code code =
        check("rule r when NodeAttribute( $v : value > 1 && name in ( \"a\", $v ) ) then end")
            .parsed()
            .orElseThrow()
            .code()
            .get(0);
    List<String> found = new ArrayList<>();
    for (Expression expression : code.tree().findAll(Expression.class)) {
      Span span = ParsedPolicy.span(expression);
      found.add(
          code.text().substring(span.start(), span.end())
              + " is "
              + ParsedPolicy.type(expression).getSimpleName());
    }
    assertEquals(
        List.of(
            "$v : value > 1 && name in ( \"a\", $v ) is Boolean",
            "value > 1 && name in ( \"a\", $v ) is Boolean",
            "value > 1 is Boolean",
            "value is String",
            "1 is Number",
            "name in ( \"a\", $v ) is Boolean",
            "name is String",
            "\"a\" is String",
            "$v is String"),
        found);
  }

  @Test
  void vocabularyListsEveryRecordAvailableToPolicies() throws IOException {
    List<Class<?>> listed = new ArrayList<>(Vocabulary.types().toList());
    listed.addAll(Vocabulary.OVERRIDE_FACTS);
    for (String subpackage : List.of("fact", "event", "demand")) {
      try (Stream<Path> files =
          Files.list(Path.of("src/main/java/io/rulemaker/rules", subpackage))) {
        List<Class<? extends Record>> records =
            files
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .flatMap(name -> Vocabulary.ofBuiltInRules(name).stream())
                .toList();
        assertFalse(records.isEmpty(), subpackage);
        assertEquals(
            List.of(),
            records.stream().filter(type -> !listed.contains(type)).toList(),
            "Add these types to Vocabulary");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "Quorum() | MoveLimit( \"a\", \"s\", -1 ) | 1",
        "Quorum() | MoveLimit( \"a\", \"s\", 1 ).withPeriodSeconds( -5 ) | 1",
        "DecisionTime( month == 2, day == 30 ) | FencingHold( \"a\" ) | 1",
        "DecisionTime( month in ( 4, 6 ), day > 30 ) | FencingHold( \"a\" ) | 1",
        "DecisionTime( date == \"2027-02-29\" ) | FencingHold( \"a\" ) | 1",
        "DecisionTime( month == 2, day == 29, weekday == 1 ) | FencingHold( \"a\" ) | 0",
        "Quorum() | LocationScore( $a, $b, \"5\", \"\" ) | 3",
        "Quorum() | NodeBann( $a, \"n\", \"\" ) | 2",
        "Quorum() | FailureLimit( $a + $b, -1 ) | 3"
      })
  void reportsEachIndependentMistakeOfRule(String condition, String conclusion, int count) {
    List<Diagnostic> problems =
        check("rule r when %s then insertLogical( new %s ); end".formatted(condition, conclusion))
            .problems();
    assertEquals(count, problems.size(), problems::toString);
  }

  @ParameterizedTest
  @CsvSource({"'', ' '", "'', '\n'", "rule c extends r0 when then end, '\n'"})
  void reportsSyntaxErrorOfEveryRule(String child, String separator) {
    StringBuilder text = new StringBuilder("\n");
    for (int i = 0; i < 8; i++) {
      text.append("rule r" + i + " when Running( node = 1 ) then" + separator + "end\n");
    }
    List<Diagnostic> problems = check(text + child).problems();
    assertEquals(8, problems.size(), problems::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "DecisionTime( date in ( \"2027-12-25\", \"2027-11-31\", \"2027-02-29\" ) ); 2; 0",
        "DecisionTime( weekday == 7 || date == \"2027-13-01\" ); 1; 0",
        "DecisionTime( date != \"2027-11-31\" ); 1; 0",
        "DecisionTime( date >= \"2027-11-01\" && <= \"2027-11-31\" ); 1; 0",
        "DecisionTime( $d : date ) eval( \"2027-11-31\" == $d ); 1; 0",
        "$t : DecisionTime() Quorum( $t.date == \"25.12.2027\" ); 1; 0",
        "DecisionTime( date == \"2028-02-29\" || hour < 24 || 24 > hour ); 0; 0",
        "DecisionTime( weekday == 0 || weekday == 7 ); 0; 1",
        "DecisionTime( hour not in ( 23, 24 ) ); 0; 1",
        "OperationFailed( !( operation == \"strat\" ) ); 0; 1",
        "ConfiguredResource( agent != \"IPaddr2\" ); 0; 1"
      })
  void reportsImpossibleValueWhereverItStands(String condition, int errors, int warnings) {
    CheckedPolicy checked =
        check(
            "rule r when %s then insertLogical( new FencingHold( \"a\" ) ); end"
                .formatted(condition));
    assertEquals(errors, checked.problems().size(), checked.problems()::toString);
    assertEquals(warnings, checked.warnings().size(), checked.warnings()::toString);
  }
}
