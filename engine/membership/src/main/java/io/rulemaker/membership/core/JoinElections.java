package io.rulemaker.membership.core;

import io.rulemaker.membership.MemberMessage.VoteResponse;
import java.util.HashMap;
import java.util.Map;

/**
 * Remembers the elections that this member has held to adopt the status of a joining one. A quorum
 * does not wait for a slow or unwritable voter, so another election would leave it out again.
 */
public final class JoinElections {
  private record Request(String instance, long statusTerm, long term) {}

  private final Map<String, Request> requests = new HashMap<>();

  JoinElections(NodeTables tables) {
    tables.add(requests.keySet());
  }

  /** Records that a vote needs an election. Returns false if one was held for the same status. */
  public boolean request(String node, VoteResponse vote) {
    Request last = requests.get(node);
    if (last != null
        && last.instance.equals(vote.instance())
        && last.statusTerm == vote.statusTerm()) {
      return last.term == vote.term();
    }
    requests.put(node, new Request(vote.instance(), vote.statusTerm(), vote.term()));
    return true;
  }
}
