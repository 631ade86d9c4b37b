package io.rulemaker.membership.executor;

import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.core.ForwardIds;
import io.rulemaker.membership.core.Outbox;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The commands of an executor's clients that the leader has not answered yet. */
final class ForwardedCommands {
  private final String node;
  private final ForwardIds ids;
  private final Outbox out;
  private final Map<Long, Command> open = new HashMap<>();

  ForwardedCommands(String node, ForwardIds ids, Outbox out) {
    this.ids = ids;
    this.node = node;
    this.out = out;
  }

  /** Forwards a command to the leader, because this node has no status of its own. */
  void forward(long request, Command command, String leader) {
    open.put(request, command);
    out.send(leader, new MemberMessage.ForwardRequest(ids.idOf(request), command));
  }

  /**
   * Relays the leader's reply to the waiting client, if there is one.
   *
   * @return whether the leader has accepted this node's shutdown request
   */
  boolean answer(long id, Reply reply) {
    long request = ids.requestOf(id);
    Command asked = open.remove(request);
    if (asked == null) {
      return false;
    }
    replyLocally(request, reply instanceof Reply.State state ? state.on(node) : reply);
    return reply instanceof Reply.Done && asked.requestsShutdownOf(node);
  }

  /** Replies to a client locally. */
  void replyLocally(long request, Reply reply) {
    open.remove(request);
    out.add(new MemberOutput.ClientResponse(request, reply));
  }

  /** Rejects all pending commands because the leader was lost. */
  void leaderLost() {
    for (long request : List.copyOf(open.keySet())) {
      replyLocally(request, new Reply.Refused(Reply.Kind.NO_LEADER, "the leader was lost"));
    }
  }
}
