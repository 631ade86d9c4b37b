package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.CONDITION_NOT_MET;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.config.BrokerOutagePolicy;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.WatchdogOptions;
import java.util.ArrayList;
import java.util.List;

/**
 * Rejects a change that enables watchdog fencing on Kafka, or while a member reports that it is
 * unsafe there, for example on a virtual machine. It applies to every command that can set the
 * properties.
 */
public final class WatchdogGuard {
  private WatchdogGuard() {}

  /** Throws {@code AdminException} if the new configuration starts to rely on unsafe watchdogs. */
  public static void require(LiveConnection connection, Reply.State state, Element configuration) {
    if (connection.isOffline()) {
      return;
    }
    ClusterProperties after = properties(state.cib().copyWithoutChildren(), configuration);
    if (!new WatchdogOptions(after::value).isEnabled()) {
      return;
    }
    ClusterProperties before = ClusterProperties.of(state.cib(), Cibs.nowSeconds());
    boolean wasEnabled = new WatchdogOptions(before::value).isEnabled();
    if (wasEnabled && (before.fencingEnabled() || !after.fencingEnabled())) {
      return;
    }
    List<String> risks = new ArrayList<>();
    if (before.brokerOutagePolicy().usesBrokers()) {
      risks.add(BrokerOutagePolicy.WATCHDOG_RISK);
    }
    for (String node : members(state)) {
      if (state.members().contains(node)
          && connection.ask(new Command.GetWatchdog(node)) instanceof Reply.WatchdogStatus status) {
        status.risks().forEach(risk -> risks.add(node + ": " + risk));
      } else if (!wasEnabled) { // A lost member must not prevent the return of fencing.
        risks.add(
            node
                + ": it does not report whether it is a virtual machine; start its service, or use an account that ACLs do not restrict");
      }
    }
    if (!risks.isEmpty()) {
      throw CONDITION_NOT_MET.exception(
          "Cannot enable watchdog fencing, nothing was changed: %s. To accept the risk, run"
              + " 'rulemaker cluster watchdog enable --force'.",
          String.join(". ", risks));
    }
  }

  private static ClusterProperties properties(Element root, Element configuration) {
    Element options = configuration.child("crm_config");
    if (options != null) {
      root.getOrCreateChild("configuration").add(options.copy());
    }
    return ClusterProperties.of(root, Cibs.nowSeconds());
  }

  private static List<String> members(Reply.State state) {
    return Members.of(state.cib()).map(all -> List.copyOf(all.names())).orElse(state.members());
  }
}
