package io.rulemaker.node.integration;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;

/** A fake member that also applies changes of attributes, and answers with copies of its CIB. */
public record AttributeStore(FakeCluster cluster) implements LiveConnection {
  @Override
  public Reply ask(Command command) {
    synchronized (cluster) {
      Reply reply = cluster.ask(command);
      if (reply instanceof Reply.Done
          && command instanceof Command.SubmitEvent submitted
          && submitted.event() instanceof AttributeChanged change) {
        NodeState.of(cluster.cib, change.node())
            .setAttribute(change.name(), change.value(), change.forAgents(), null);
      }
      return reply;
    }
  }
}
