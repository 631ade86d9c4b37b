package io.rulemaker.membership.voter;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Reply.Kind;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.ForwardIds;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.CommandHandler;
import io.rulemaker.membership.leader.Leadership;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.voter.MemberState.Follower;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The pending commands of this member's clients. */
final class PendingCommands {
  private static final String ISOLATED_MESSAGE =
      "this node is isolated: it cannot reach the message brokers";

  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final StatusReplica replica;
  private final ForwardIds ids;

  private final Set<Long> open = new LinkedHashSet<>();

  PendingCommands(LocalNode self, Outbox out, Disk disk, MemberView view, StatusReplica replica) {
    this.self = self;
    this.out = out;
    this.disk = disk;
    this.view = view;
    this.replica = replica;
    this.ids = new ForwardIds(self.instance());
  }

  void forward(long request, Command command, String leader) {
    open.add(request);
    out.send(leader, new MemberMessage.ForwardRequest(ids.idOf(request), command));
  }

  /** Passes the leader's response to a forwarded command on to its client. */
  void handleResponse(MemberMessage.ForwardResponse response) {
    answer(ids.requestOf(response.id()), response.reply());
  }

  /** Executes a command on this member, which is the leader. */
  void handle(long request, Command command, CommandHandler handler) {
    open.add(request);
    handler.handle(command, reply -> answer(request, reply));
  }

  /** Replies to a client, unless a reply has already been sent. */
  void answer(long request, Reply reply) {
    if (open.remove(request)) {
      out.add(new MemberOutput.ClientResponse(request, reply));
    }
  }

  /** Replies to a client whose command failed with an internal error. */
  void failed(long request, Reply reply) {
    open.add(request);
    answer(request, reply);
  }

  /** Rejects a command because there is no leader. */
  void reject(long request) {
    out.add(
        new MemberOutput.ClientResponse(
            request,
            new Reply.Refused(
                Kind.NO_LEADER,
                view.isIsolated()
                    ? ISOLATED_MESSAGE + "; try again when it has reconnected"
                    : "the connected members "
                        + view.members()
                        + " have no leader yet; try again")));
  }

  /** Fails all pending commands because the leader was lost. */
  void leaderLost() {
    for (long request : List.copyOf(open)) {
      answer(
          request,
          new Reply.Refused(
              Kind.NO_LEADER,
              "the leader was lost before it answered, and may have carried out the command;"
                  + " check the status, then try again"));
    }
  }

  /** Returns the cluster state as seen by this member. */
  Reply.State state(QuorumState state) {
    Leadership leadership = state.leadership();
    Follower following = state.follower();
    Element cib;
    if (leadership != null) {
      cib = leadership.cibForClients();
    } else {
      cib = disk.durable().cib().copy();
      replica.writeInto(cib);
    }
    boolean settled = leadership != null ? leadership.loop().isSettled() : replica.settled();
    return new Reply.State(
            self.name(),
            leadership != null ? self.name() : following != null ? following.leader() : null,
            leadership != null
                ? leadership.term().number()
                : following != null ? following.term() : 0,
            leadership != null
                ? leadership.term().quorate()
                : following != null && following.quorate(),
            view.members(),
            settled && (leadership != null || following != null),
            cib,
            notes(),
            replica.fencings())
        .with(replica.findings());
  }

  private List<String> notes() {
    if (!view.isIsolated()) {
      return replica.notes();
    }
    List<String> notes = new ArrayList<>(replica.notes());
    notes.add(ISOLATED_MESSAGE);
    return notes;
  }
}
