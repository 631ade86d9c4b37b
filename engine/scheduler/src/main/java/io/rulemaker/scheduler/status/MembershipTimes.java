package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Integers;
import java.util.Optional;

/**
 * The times at which a node became a member and its controller came online (ST-5). Older clusters
 * record booleans and keywords; newer ones record epoch seconds.
 *
 * @param memberSince epoch seconds; 0 if the node is not a member, -1 if unknown
 * @param onlineSince epoch seconds, or 1 if only "online" is recorded; 0 or less if the controller
 *     is offline
 */
record MembershipTimes(long memberSince, long onlineSince) {
  private static final long UNKNOWN = -1;

  MembershipTimes(Element state, long now) {
    this(memberSince(state.get("in_ccm"), now), onlineSince(state.get("crmd")));
  }

  private static long memberSince(String text, long now) {
    Optional<Boolean> word = Booleans.parse(text);
    if (word.isPresent()) {
      return word.get() ? now : 0;
    }
    return Math.max(UNKNOWN, Integers.parse(text).orElse(UNKNOWN));
  }

  private static long onlineSince(String text) {
    if (text == null || text.equalsIgnoreCase("offline")) {
      return 0;
    }
    return text.equalsIgnoreCase("online") ? 1 : Integers.parse(text).orElse(0);
  }

  boolean known() {
    return memberSince != UNKNOWN;
  }

  boolean member() {
    return memberSince > 0;
  }

  boolean controllerUp() {
    return onlineSince > 0;
  }
}
