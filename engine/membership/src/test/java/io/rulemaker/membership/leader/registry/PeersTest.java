package io.rulemaker.membership.leader.registry;

import static io.rulemaker.membership.leader.TableClusters.counter;
import static io.rulemaker.membership.leader.TableClusters.names;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeersTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          voters | leader | follow | responded | down | others are down | sole writer
          abc    | a      | ab     | a         | ''   | false           | true
          abc    | a      | ab     | a         | c    | true            | true
          abW    | a      | a      | a         | ''   | false           | true
          ab     | a      | ab     | a         | ''   | true            | true
          ab     | a      | a      | a         | ''   | false           | false
          ab     | a      | a      | a         | b    | true            | true
          ab     | c      | ac     | c         | b    | true            | false
          ab     | c      | ac     | ac        | b    | true            | true
          ab     | c      | ac     | ac        | ''   | false           | false
          """)
  void knowsWhetherAnotherMemberCanLead(
      String voters,
      String leader,
      String followers,
      String responded,
      String down,
      boolean othersAreDown,
      boolean soleWriter) {
    Peers peers =
        new Peers(
            counter(voters), leader, names(followers), names(responded), names(down)::contains);

    assertEquals(othersAreDown, peers.othersAreDown());
    assertEquals(soleWriter, peers.isSoleWriter());
  }
}
