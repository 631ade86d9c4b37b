package io.rulemaker.cli.live;

import io.rulemaker.admin.status.LinkStatus;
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
public final class LinksCommand extends ClusterQueryCommand implements Runnable {
  @Mixin private LiveSession session;

  @Override
  public void run() {
    LinkStatus links = session.admin().cluster().links();
    session.output.show(links, () -> links.lines().forEach(session::line), links::xml);
  }
}
