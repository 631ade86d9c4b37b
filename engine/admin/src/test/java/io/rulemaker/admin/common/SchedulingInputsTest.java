package io.rulemaker.admin.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.rules.PolicySource;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which values an export keeps for a policy. */
class SchedulingInputsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          NodeAttribute( $n : node, name == "a", value == "b" )          ; a
          NodeAttribute( name in ( "a", "b" ) )                          ; a b
          NodeAttribute( value == ")", $x : name == "c" )                ; c
          ResourceMeta( name == "a" ) /* NodeAttribute( name == "b" ) */ ; ''
          NodeAttribute( name == $other ) ResourceMeta( name == "a" )    ; a b c
          NodeAttribute( name == "a" || name == "b" )                    ; a b c
          NodeAttribute( name == "a" + $suffix )                         ; a b c
          """)
  void includesTheNamesThatAPolicyCanRead(String conditions, String expected) {
    SchedulingInputs inputs = new SchedulingInputs();
    inputs.add(new PolicySource("a.drl", conditions));
    assertEquals(
        expected,
        Stream.of("a", "b", "c")
            .filter(inputs::includeNodeAttribute)
            .collect(Collectors.joining(" ")));
  }
}
