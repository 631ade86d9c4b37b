package io.rulemaker.membership.leader.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.membership.NodeRecord;
import io.rulemaker.scheduler.model.Holder;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordVersionsTest {
  private enum Version {
    NONE,
    UP,
    REBOOTED,
    STOPPED,
    LEFT_RUNNING,
    FENCED;

    NodeRecord asRecord() {
      NodeRecord up = NodeRecord.NONE.joined("first");
      return switch (this) {
        case NONE -> NodeRecord.NONE;
        case UP -> up;
        case REBOOTED -> up.joined("second");
        case STOPPED -> up.left(Set.of());
        case LEFT_RUNNING -> up.left(Set.of(Holder.connected("a", "db")));
        case FENCED -> up.fencedByDevice();
      };
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          current  | committed | proposed | quorate | written in term | two_node | recorded
          UP       | UP        | UP       | true    | true            | false    | true
          UP       | UP        | UP       | true    | false           | false    | false
          UP       | UP        | UP       | true    | false           | true     | true
          UP       | NONE      | UP       | true    | true            | false    | false
          UP       | UP        | STOPPED  | true    | true            | false    | false
          REBOOTED | UP        | REBOOTED | true    | true            | false    | false
          UP       | UP        | UP       | false   | false           | false    | true
          UP       | FENCED    | FENCED   | false   | false           | false    | false
          REBOOTED | UP        | UP       | false   | true            | false    | false
          """)
  void knowsWhetherNextLeaderWouldFence(
      Version current,
      Version committed,
      Version proposed,
      boolean quorate,
      boolean writtenInTerm,
      boolean twoNode,
      boolean expected) {
    var commit = new RecordVersions.Commit(quorate, writtenInTerm, twoNode);

    assertEquals(expected, versions(current, committed, proposed, commit).isRecorded());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          current      | committed    | proposed     | written in term | leave | fencing
          STOPPED      | STOPPED      | STOPPED      | true            | true  | true
          STOPPED      | STOPPED      | STOPPED      | false           | false | true
          STOPPED      | UP           | STOPPED      | true            | false | true
          LEFT_RUNNING | STOPPED      | STOPPED      | true            | false | true
          LEFT_RUNNING | LEFT_RUNNING | LEFT_RUNNING | true            | true  | true
          FENCED       | UP           | FENCED       | true            | false | false
          FENCED       | STOPPED      | STOPPED      | true            | true  | false
          FENCED       | FENCED       | FENCED       | true            | true  | true
          """)
  void knowsWhetherNextLeaderSeesHowNodeWent(
      Version current,
      Version committed,
      Version proposed,
      boolean writtenInTerm,
      boolean leave,
      boolean fencing) {
    var commit = new RecordVersions.Commit(true, writtenInTerm, false);
    RecordVersions versions = versions(current, committed, proposed, commit);

    assertEquals(leave, versions.isLeaveRecorded());
    assertEquals(fencing, versions.isFencingRecorded());
  }

  private static RecordVersions versions(
      Version current, Version committed, Version proposed, RecordVersions.Commit commit) {
    return new RecordVersions(
        current.asRecord(), List.of(committed.asRecord(), proposed.asRecord()), commit);
  }
}
