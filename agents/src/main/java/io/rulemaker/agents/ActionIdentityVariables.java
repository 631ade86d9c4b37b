package io.rulemaker.agents;

import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationRequest;
import java.util.HashMap;
import java.util.Map;

/**
 * Passes the identity of an action to its agent: {@code OCF_RESKEY_CRM_meta_term} is the leader's
 * term, and {@code OCF_RESKEY_CRM_meta_transition_key} identifies the action and its transition
 * (L-14). The pair is unique per action, so an agent can distinguish a duplicate from a new action.
 */
public final class ActionIdentityVariables {
  private ActionIdentityVariables() {}

  /** Returns the action's request with the term and transition key added as meta attributes. */
  public static OperationRequest marked(PerformOperation action) {
    OperationRequest request = action.request();
    Map<String, String> meta = new HashMap<>(request.meta());
    meta.put("term", String.valueOf(action.term()));
    meta.put("transition_key", action.key().toString());
    return request.with(request.agent(), request.parameters(), meta);
  }
}
