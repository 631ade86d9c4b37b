package io.rulemaker.controller.port;

import io.rulemaker.cib.value.Require;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parameter properties from an agent's metadata that the operation history records (L-25).
 *
 * @param restarting the parameters whose change requires a restart; null if the agent cannot
 *     reload, so that every change requires one
 * @param secret the parameters whose values must not be displayed
 */
public record AgentParameterTraits(@Nullable List<String> restarting, List<String> secret) {
  public AgentParameterTraits {
    restarting = restarting == null ? null : Require.all(restarting, "restarting");
    secret = Require.all(secret, "secret");
  }
}
