package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Members;
import io.rulemaker.engine.control.UnconfirmedChange;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.Reply.Kind;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.core.DuplicateFilter;
import io.rulemaker.engine.member.core.ForwardIds;
import io.rulemaker.engine.member.election.FollowedLeader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The pending commands of this member's clients. */
public final class PendingCommands {
  private static final String ISOLATED_MESSAGE =
      "this node is cut off: it cannot reach the brokers that carry the members' messages";

  private final Core core;
  private final ForwardIds ids;
  private final DuplicateFilter received = new DuplicateFilter();
  private final Set<Long> open = new LinkedHashSet<>();

  public PendingCommands(Core core) {
    this.core = core;
    this.ids = new ForwardIds(core.settings.instance());
  }

  /** Forwards a command to the leader. */
  public void forward(long request, Command command, String leader) {
    open.add(request);
    core.out.send(leader, new MemberMessage.Forward(ids.idOf(request), command));
  }

  /** Passes the leader's response to a forwarded command on to its client. */
  public void answered(MemberMessage.Answered response) {
    answer(ids.requestOf(response.id()), response.reply());
  }

  /** Returns whether a forwarded command arrives for the first time. */
  boolean isNew(String sender, MemberMessage.Forward command) {
    return received.isNew(sender, command);
  }

  /** Executes a command on this member, which is the leader. */
  public void handle(long request, Command command, CommandHandler handler) {
    open.add(request);
    handler.handle(command, reply -> answer(request, reply));
  }

  /** Replies to a client, unless a reply has already been sent. */
  public void answer(long request, Reply reply) {
    if (open.remove(request)) {
      core.out.add(new MemberOutput.Answer(request, reply));
    }
  }

  /** Replies to a client whose command failed with an internal error. */
  public void failed(long request, Reply reply) {
    open.add(request);
    answer(request, reply);
  }

  /** Rejects a command because there is no leader. */
  public void refuse(long request) {
    core.out.add(
        new MemberOutput.Answer(
            request,
            new Reply.Refused(
                Kind.NO_LEADER,
                core.cutOff()
                    ? ISOLATED_MESSAGE + "; try again when it can"
                    : "the members in touch " + core.view() + " have no leader yet; try again")));
  }

  /** Fails all pending commands because the leader was lost. */
  public void leaderLost() {
    for (long request : List.copyOf(open)) {
      answer(
          request,
          new Reply.Refused(
              Kind.NO_LEADER,
              "the leader was lost before it answered, and may have carried out the command;"
                  + " check the status, then try again"));
    }
  }

  /**
   * Returns the cluster state as seen by this member.
   *
   * @param leadership this member's leadership; null if it is not the leader
   * @param following the leader that this member follows; null if none
   */
  public Reply.State state(Leadership leadership, FollowedLeader following) {
    Element cib;
    if (leadership != null) {
      cib = leadership.control().cib().copy();
      leadership.policies().known().writeTo(cib);
      UnconfirmedChange.copy(leadership.replication().inForce(), cib);
      Members.copy(leadership.replication().inForce(), cib);
      cib.set(CibVersion.WRITTEN, leadership.replication().inForce().get(CibVersion.WRITTEN));
    } else {
      cib = core.disk.durable().cib().copy();
      core.status.writeInto(cib);
    }
    boolean settled = leadership != null ? leadership.control().settled() : core.status.settled();
    return new Reply.State(
            core.node(),
            leadership != null ? core.node() : following != null ? following.leader() : null,
            leadership != null ? leadership.epoch() : following != null ? following.epoch() : 0,
            leadership != null ? leadership.quorate() : following != null && following.quorate(),
            core.view(),
            settled && (leadership != null || following != null),
            cib,
            notes(),
            core.status.fencings())
        .with(core.status.findings());
  }

  private List<String> notes() {
    if (!core.cutOff()) {
      return core.status.notes();
    }
    List<String> notes = new ArrayList<>(core.status.notes());
    notes.add(ISOLATED_MESSAGE);
    return notes;
  }
}
