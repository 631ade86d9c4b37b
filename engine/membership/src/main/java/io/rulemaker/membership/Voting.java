package io.rulemaker.membership;

import io.rulemaker.cib.value.Require;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The voting status as seen by one member.
 *
 * @param recovering the connected members that have no vote until they have caught up
 * @param witness how the witness would respond to this member; null if there is no witness
 */
public record Voting(List<String> recovering, @Nullable WitnessVerdict witness) {
  /** The default: no recovering members and no information about a witness. */
  public static final Voting NONE = new Voting(List.of(), null);

  public Voting {
    recovering = Require.all(recovering, "recovering");
  }

  /** Whether the witness would vote for this member if the other member failed. */
  public enum WitnessVerdict {
    /** The witness would grant its vote. */
    WOULD_GRANT,
    /** The witness would refuse, because this member's configuration is outdated. */
    OUTDATED,
    /** The vote would not count, because the witness is not registered as a voter yet. */
    NOT_A_VOTER,
    /** This member would not request the vote, because it is recovering. */
    RECOVERING,
    /** The witness has not responded recently. */
    UNKNOWN
  }
}
