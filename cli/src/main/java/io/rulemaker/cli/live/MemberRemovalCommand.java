package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.control.Members;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.port.PeerLink;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a member from the running cluster. */
@picocli.CommandLine.Command(
    name = "remove",
    description = {
      "Remove a member from the running cluster. Its vote is removed first, then its"
          + " resources are moved away and its service exits. No other resources move, and"
          + " no other service is restarted.",
      "A failed host must be fenced or confirmed to be off: rulemaker fence confirm NODE."
    })
public final class MemberRemovalCommand extends ClusterChangeCommand implements Callable<Integer> {
  private static final long PAUSE_MS = 500;

  @Mixin private ChangeSession session;

  @Option(
      names = "--replace",
      description =
          "Keep the member's configuration (attributes, constraints) for a replacement"
              + " machine with the same name.")
  private boolean replace;

  @Parameters(
      paramLabel = "NODE",
      description = "Name of the member to remove; must not be the local host.")
  private String node;

  @Override
  public Integer call() throws CommandFailure {
    Reply.State state = session.state();
    if (node.equals(state.node())) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "[" + node + "] is this host, and its service will end: ask another one");
    }
    if (session.isPreview()) {
      LiveSession.expect(Reply.Done.class, session.ask(new Command.RemoveMember(node)));
      session.tell("member " + node + " is removed");
      return ExitCodes.OK;
    }
    await();
    session.line("[" + node + "] is no member any more.");
    warnIfTwoMembersRemain(session.state());
    return replace || !isConfigured()
        ? ExitCodes.OK
        : session.change(
            (edit, now) -> {
              edit.deleteNode(node);
              return "deleted what was configured for " + node;
            });
  }

  /**
   * Warns if two members remain without {@code two_node} or a witness, because then nothing runs if
   * either is down.
   */
  private void warnIfTwoMembersRemain(Reply.State state) {
    boolean strict =
        Members.of(state.cib())
            .filter(all -> all.names().size() == 2 && !all.twoNode())
            .isPresent();
    if (strict && state.links().stream().noneMatch(l -> l.node().equals(PeerLink.WITNESS))) {
      session.line(
          "The two that remain both have to be there: 'rulemaker cluster witness add HOST' lets"
              + " either go on alone.");
    }
  }

  /**
   * Repeats the request until the member is removed, because the leader may change in the meantime
   * or be the member being removed.
   */
  private void await() throws CommandFailure {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(session.options.timeoutSeconds);
    boolean begun = false;
    while (true) {
      Reply reply = session.ask(new Command.RemoveMember(node));
      boolean lost =
          reply instanceof Reply.Refused refused && refused.kind() == Reply.Kind.NO_LEADER;
      if (begun && !lost && !members().contains(node)) {
        return;
      }
      if (!(reply instanceof Reply.Done) && !lost) {
        throw LiveSession.refused(reply);
      }
      if (!begun) {
        session.say("[" + node + "] leaves as soon as its resources are gone.");
      }
      begun = true;
      if (System.nanoTime() > deadline) {
        throw new CommandFailure(
            ExitCodes.TIMEOUT,
            "[" + node + "] still leaves; see 'rulemaker status' for what keeps it");
      }
      ConvergenceWaiter.pause(PAUSE_MS);
    }
  }

  private Set<String> members() throws CommandFailure {
    return Members.of(session.state().cib()).map(Members::names).orElse(Set.of());
  }

  private boolean isConfigured() throws CommandFailure {
    return LiveSession.nodes(session.state().cib()).stream()
        .anyMatch(each -> node.equals(each.get("uname")));
  }
}
