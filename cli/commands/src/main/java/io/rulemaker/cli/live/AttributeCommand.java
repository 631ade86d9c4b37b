package io.rulemaker.cli.live;

import io.rulemaker.admin.NodeChanges;
import io.rulemaker.admin.ValueSet;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows and sets node attributes, which agents and rules use. */
@Command(
    name = "attribute",
    description =
        "Show, set or remove node attributes. By default, attributes are transient: they are"
            + " cleared when the node leaves the cluster.")
public final class AttributeCommand extends ClusterChangeCommand implements Runnable {
  @Mixin private ChangeSession session;

  @Option(
      names = {"-N", "--node"},
      paramLabel = "NODE",
      description = "Node whose attributes to show or change (default: the local node).")
  private String node;

  @Option(
      names = "--permanent",
      description = "Use permanent attributes, which are stored in the configuration.")
  private boolean permanent;

  @Parameters(
      arity = "0..*",
      paramLabel = "NAME[=VALUE]",
      description =
          "Attributes to show (NAME), set (NAME=VALUE) or remove (NAME=). By default, all are"
              + " shown.")
  private List<String> pairs;

  @Override
  public void run() {
    if (permanent) {
      Arguments.showOrSet(session, ValueSet.NODE_ATTRIBUTES, node, pairs);
    } else if (Arguments.assigns(pairs)) {
      session.apply(NodeChanges.setTransientAttributes(node, Arguments.parse(pairs)));
    } else {
      Arguments.show(
          session,
          pairs,
          names -> session.admin().configuration().transientAttributes(node, names));
    }
  }
}
