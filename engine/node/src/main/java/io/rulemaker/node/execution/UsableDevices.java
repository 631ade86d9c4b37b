package io.rulemaker.node.execution;

import io.rulemaker.fencing.FencingConfiguration;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.node.runtime.CurrentConfiguration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the fence devices that this node may use now (L-28). It may wait for the member, so it
 * must not be called on the member thread.
 */
record UsableDevices(CurrentConfiguration stored, MemberClient member)
    implements Supplier<FencingConfiguration> {
  private static final Logger LOG = LoggerFactory.getLogger(UsableDevices.class);

  private static final long QUERY_TIMEOUT_MS = 5_000;

  @Override
  public FencingConfiguration get() {
    FencingConfiguration configured = stored.fencing();
    if (!configured.hasTemporaryBans()) {
      return configured;
    }
    if (member.await(new Command.Query(), QUERY_TIMEOUT_MS) instanceof Reply.State state
        && state.cib() != null) {
      return stored.fencingOf(state.cib());
    }
    LOG.warn("Cannot read the cluster status; selecting fence devices by the stored configuration");
    return configured;
  }
}
