package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.port.PeerLink;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the state of the links to other nodes. */
@Command(
    name = "links",
    description = {
      "Show the state of this node's links to the other nodes. For each link, shows"
          + " which connected nodes are reachable over it. There are multiple links if"
          + " node.yaml lists multiple addresses per member.",
      "For a member that is not connected, shows the address at which it is expected"
          + " and the result of the last connection attempt."
    })
public final class LinksCommand extends ClusterQueryCommand implements Callable<Integer> {
  @Mixin private LiveSession session;
  @Mixin private Output output;

  @Override
  public Integer call() throws CommandFailure {
    Reply.State state = session.state();
    output.show(
        session.console(),
        () -> show(state),
        () -> PeerLinkFormatter.json(Output.mapper(), state.links()),
        () -> PeerLinkFormatter.xml(state));
    return ExitCodes.OK;
  }

  private void show(Reply.State state) {
    if (state.links().stream().allMatch(PeerLink::awaited)) {
      session.line("One link only: in touch are " + String.join(", ", state.members()) + ".");
    }
    if (!state.links().isEmpty()) {
      PeerLinkFormatter.table(state).forEach(session::line);
    }
  }
}
