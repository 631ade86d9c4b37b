package io.rulemaker.node.integration;

import io.rulemaker.agents.ResolvedSecrets;
import io.rulemaker.agents.SecretStore;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Recording.Decided;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.transport.integration.IntegrationException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * What the integrations of a member need from the rest of the node service.
 *
 * @param clusterId supplies the random ID of the cluster, and may read a file
 * @param causes explains a decision, which can be slow
 * @param isListening whether the HTTPS server of this member accepts requests; must not block
 * @param resetPriority removes real-time priority from a thread
 * @param initialBackoffMs the delay before the first retry
 */
public record IntegrationContext(
    String cluster,
    String node,
    Callable<String> clusterId,
    MemberClient member,
    SecretStore secrets,
    Function<Decided, List<Cause>> causes,
    BooleanSupplier isListening,
    Runnable resetPriority,
    long initialBackoffMs) {
  public static final long INITIAL_BACKOFF_MS = 1_000;

  /** Returns an integration with its secret references resolved on this node. */
  Integration resolve(Integration integration) throws IntegrationException {
    ResolvedSecrets resolved = new ResolvedSecrets(secrets);
    Map<String, String> parameters = resolved.resolve(integration.parameters());
    if (resolved.problem().isPresent()) {
      throw new IntegrationException(resolved.problem().get());
    }
    return integration.with(parameters);
  }
}
