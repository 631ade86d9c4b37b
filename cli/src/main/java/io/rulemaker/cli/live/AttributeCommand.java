package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.Command.Happen;
import io.rulemaker.engine.member.Reply;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows and sets node attributes, which agents and rules use. */
@Command(
    name = "attribute",
    description = {
      "Show or set node attributes; NAME= removes one. Without --permanent, uses"
          + " transient attributes, which are cleared when the node leaves."
    })
public final class AttributeCommand extends ClusterChangeCommand implements Callable<Integer> {
  @Mixin private ChangeSession session;
  @Mixin private Output output;

  @Option(
      names = {"-N", "--node"},
      paramLabel = "NODE",
      description = "Use the attributes of this node (default: the local node).")
  private String node;

  @Option(
      names = "--permanent",
      description = "Use permanent attributes, which are stored in the configuration.")
  private boolean permanent;

  @Parameters(arity = "0..*", paramLabel = "NAME[=VALUE]")
  private List<String> pairs;

  @Override
  public Integer call() throws CommandFailure {
    return permanent
        ? ConfiguredValues.NODE_ATTRIBUTES.showOrSet(session, output, node, pairs)
        : showOrSetTransient();
  }

  /**
   * Shows or sets transient attributes, which are stored in the status and cleared when the node
   * leaves.
   */
  private int showOrSetTransient() throws CommandFailure {
    List<String> arguments = pairs == null ? List.of() : pairs;
    Reply.State state = session.state();
    String name = LiveSession.nodeOrLocal(node, state);
    NodeCommand.requireNode(state, name);
    if (!NameValueArguments.set(arguments)) {
      Map<String, String> all = TransientAttributes.of(state.cib(), name);
      NameValueArguments.show(session, output, "node [" + name + "]", all, arguments);
      return ExitCodes.OK;
    }
    for (Map.Entry<String, String> value : NameValueArguments.parse(arguments).entrySet()) {
      session.carryOut(
          new Happen(new Event.AttributeChanged(name, value.getKey(), value.getValue())),
          "node "
              + name
              + " has "
              + (value.getValue() == null
                  ? "no " + value.getKey()
                  : value.getKey() + "=" + value.getValue()));
    }
    return ExitCodes.OK;
  }
}
