package io.rulemaker.engine.member;

import io.rulemaker.engine.port.Require;
import java.util.List;

/**
 * The votes that a member cannot count on.
 *
 * @param recovering the connected members that have no vote until they have caught up
 * @param witness how the witness would answer this member; null if there is no witness
 */
public record Voting(List<String> recovering, WitnessVerdict witness) {
  /** No member is known to be recovering, and nothing is known about a witness. */
  public static final Voting NONE = new Voting(List.of(), null);

  public Voting {
    recovering = Require.allOrNone(recovering, "recovering");
  }

  /** Whether the witness would vote for this member if the other member failed. */
  public enum WitnessVerdict {
    /** It would. */
    WOULD_GRANT,
    /** It would not, because it has recorded a newer configuration than this member has. */
    OUTDATED,
    /** Its vote would not count, because the members have not registered it as a voter yet. */
    NOT_A_VOTER,
    /** This member would not ask, because it is recovering. */
    RECOVERING,
    /** It has not replied recently. */
    UNKNOWN
  }
}
