package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.port.PeerLink;
import io.rulemaker.transport.witness.WitnessAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Manages the witness, which provides the third vote in a two-member cluster. */
@Command(
    name = "witness",
    synopsisSubcommandLabel = "COMMAND",
    description =
        "Manage the witness, the third vote in a two-node cluster. It runs on a third"
            + " machine ('rulemaker witness run'). If the two nodes are partitioned, one of"
            + " them continues, never both. 'status' shows the witness.")
public final class ClusterWitnessCommand extends ClusterChangeCommand {
  private static final String OPTION = "witness";
  private static final int LIMIT_MS = 5_000;
  private static final long VOTE_MS = 20_000;
  private static final long PAUSE_MS = 200;

  private ClusterWitnessCommand() {}

  @Command(
      name = "add",
      description =
          "Add the witness on a host, replacing any previous witness. All members must be"
              + " connected.")
  static void add(
      @Mixin ChangeSession session,
      @Parameters(
              paramLabel = "HOST[:PORT]",
              description = "Where it listens (default port: " + WitnessAddress.PORT + ").")
          String host)
      throws CommandFailure {
    WitnessAddress known = lookUp(host, requireAll(session.state()));
    session.change(
        (edit, state) -> {
          edit.property(OPTION, known.toString());
          return "the witness is " + known.where() + ", certificate " + known.fingerprint();
        });
    if (session.isPreview()) {
      return;
    }
    awaitVote(session);
    session.line("It has a vote: when the two lose each other, one of them goes on.");
  }

  @Command(name = "remove", description = "Remove the witness and its vote.")
  static int remove(@Mixin ChangeSession session) throws CommandFailure {
    requireAll(session.state());
    session.line("Without a witness watchdogs fence no node: two members need fence devices then.");
    return session.change(
        (edit, state) -> {
          edit.property(OPTION, null);
          return "there is no witness";
        });
  }

  /**
   * Verifies that all members are connected and returns their number. A disconnected member would
   * still rely on the old witness.
   */
  private static long requireAll(Reply.State state) throws CommandFailure {
    List<String> members =
        LiveSession.nodes(state.cib()).stream()
            .filter(node -> !"remote".equals(node.get("type")))
            .map(node -> node.get("uname"))
            .toList();
    List<String> away =
        members.stream().filter(member -> !state.members().contains(member)).toList();
    if (!away.isEmpty()) {
      throw new CommandFailure(
          ExitCodes.TEMPORARY,
          "nothing was changed: all members have to be in touch, but " + away + " is not");
    }
    return members.size();
  }

  /**
   * Connects to the witness on a host to get its certificate.
   *
   * @param members the number of cluster members
   * @throws CommandFailure if the cluster needs no witness, or no witness responds at that address
   */
  public static WitnessAddress lookUp(String host, long members) throws CommandFailure {
    if (members % 2 == 1) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT,
          "a witness is of use for two members, but there are ["
              + members
              + "]: they have a majority without one");
    }
    try {
      return WitnessAddress.parse(host).lookUp(LIMIT_MS);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCodes.USAGE, e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT, "[" + host + "]: " + WitnessAddress.obstacle(e), e);
    }
  }

  /** Waits until the witness has a vote. */
  private static void awaitVote(LiveSession session) throws CommandFailure {
    long deadline = System.nanoTime() + VOTE_MS * 1_000_000;
    while (true) {
      Optional<PeerLink> witness =
          session.state().links().stream()
              .filter(link -> link.node().equals(PeerLink.WITNESS))
              .findFirst();
      if (witness.isPresent() && witness.get().up()) {
        return;
      }
      if (System.nanoTime() > deadline) {
        throw new CommandFailure(
            ExitCodes.TIMEOUT,
            "the witness has no vote yet: "
                + witness.map(PeerLink::obstacle).orElse("no member asked it so far"));
      }
      ConvergenceWaiter.pause(PAUSE_MS);
    }
  }
}
