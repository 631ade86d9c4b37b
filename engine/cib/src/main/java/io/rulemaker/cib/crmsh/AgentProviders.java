package io.rulemaker.cib.crmsh;

import java.util.List;
import java.util.Set;

/** Selects the provider of an OCF agent that a statement names only by its type. */
@FunctionalInterface
public interface AgentProviders {
  /** For configurations that must not depend on the agents of this machine. */
  AgentProviders NONE_INSTALLED = type -> List.of();

  /** Returns the providers that have an agent of this type, sorted by name. */
  List<String> installed(String type);

  /**
   * Returns an installed provider, preferring {@code heartbeat} and then {@code pacemaker}. If the
   * agent is not installed, returns the provider under which distributions ship it.
   */
  default String select(String type) {
    List<String> installed = installed(type);
    for (String preferred : List.of("heartbeat", "pacemaker")) {
      if (installed.contains(preferred)) {
        return preferred;
      }
    }
    if (!installed.isEmpty()) {
      return installed.get(0);
    }
    boolean ofPacemaker =
        type.startsWith("Health")
            || Set.of("attribute", "controld", "ifspeed", "o2cb", "ping", "remote").contains(type);
    return ofPacemaker ? "pacemaker" : type.equals("drbd") ? "linbit" : "heartbeat";
  }
}
