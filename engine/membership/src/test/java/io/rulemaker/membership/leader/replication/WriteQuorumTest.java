package io.rulemaker.membership.leader.replication;

import static io.rulemaker.membership.leader.TableClusters.counter;
import static io.rulemaker.membership.leader.TableClusters.names;
import static io.rulemaker.membership.leader.TableClusters.voters;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.membership.leader.replication.WriteQuorum.Storage;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteQuorumTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          voters  | new voters | follow | witness | stored | unwritable | storage
          abc     | abc        | abc    | ''      | a      | ''         | INSUFFICIENT
          abc     | abc        | abc    | ''      | ab     | ''         | SUFFICIENT
          abc     | abc        | abc    | ''      | bc     | a          | SUFFICIENT
          abc     | abc        | abc    | ''      | a      | bc         | INSUFFICIENT
          abcd    | abcd       | abcd   | ''      | ab     | ''         | INSUFFICIENT
          abcd    | abcd       | abcd   | ''      | ab     | c          | INSUFFICIENT
          abcd    | abcd       | abcd   | ''      | ab     | cd         | SUFFICIENT
          abc     | abc>abcde  | abcde  | ''      | ab     | ''         | INSUFFICIENT
          abc     | abc>abcde  | abcde  | ''      | ade    | ''         | INSUFFICIENT
          abc     | abc>abcde  | abcde  | ''      | abd    | ''         | SUFFICIENT
          abc>cde | cde        | abcde  | ''      | de     | ''         | INSUFFICIENT
          abc>cde | cde        | abcde  | ''      | bcd    | ''         | SUFFICIENT
          ab      | ab         | ab     | ''      | a      | ''         | INSUFFICIENT
          ab      | ab         | ab     | ''      | ab     | ''         | SUFFICIENT
          ab      | ab         | ab     | ''      | a      | b          | SUFFICIENT
          ab      | ab         | ab     | ''      | ''     | ab         | INSUFFICIENT
          ab      | ab         | a      | ''      | a      | ''         | SUFFICIENT
          abW     | abW        | ab     | W       | ab     | ''         | SUFFICIENT
          abW     | abW        | ab     | W       | a      | ''         | INSUFFICIENT
          abW     | abW        | ab     | W       | a      | b          | NEEDS_WITNESS
          abW     | abW        | a      | W       | a      | ''         | NEEDS_WITNESS
          abW     | abW        | a      | ''      | a      | ''         | INSUFFICIENT
          abW     | abW        | a      | W       | ''     | a          | INSUFFICIENT
          """)
  void assessesStorage(
      String voters,
      String after,
      String followers,
      String witness,
      String stored,
      String unwritable,
      Storage expected) {
    var quorum = new WriteQuorum(counter(voters), names(followers), names(witness), false, true);

    assertEquals(expected, quorum.assess(voters(after), names(stored), names(unwritable)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          voters | witness | failing | may omit disks | possible
          abc    | ''      | c       | false          | true
          abc    | ''      | bc      | true           | false
          abcd   | ''      | cd      | false          | false
          abcd   | ''      | cd      | true           | true
          ab     | ''      | b       | false          | false
          ab     | ''      | b       | true           | true
          abW    | W       | b       | false          | false
          abW    | W       | b       | true           | true
          """)
  void predictsCommitWithFailingDisks(
      String voters, String witness, String failing, boolean mayOmitDisks, boolean expected) {
    Set<String> followers = voters(voters).memberNames();
    var quorum = new WriteQuorum(counter(voters), followers, names(witness), false, true);

    assertEquals(expected, quorum.isPossibleWithout(names(failing), mayOmitDisks));
  }

  @Test
  void isolatedLeaderCommitsNothing() {
    var quorum =
        new WriteQuorum(counter("abc"), names("abc"), Set.of(), /* isolated= */ true, true);

    assertEquals(Storage.INSUFFICIENT, quorum.assess(voters("abc"), names("abc"), Set.of()));
  }

  @Test
  void oneOfTwoCommitsNothingWhileItsPeerMayWrite() {
    var quorum = new WriteQuorum(counter("ab"), names("a"), Set.of(), false, /* mayWrite= */ false);

    assertEquals(Storage.INSUFFICIENT, quorum.assess(voters("ab"), names("a"), Set.of()));
  }
}
