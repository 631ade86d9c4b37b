package io.rulemaker.agents;

import io.rulemaker.controller.port.OperationRequest;
import java.util.List;

/**
 * Persists the start requests of this node's resources across service restarts. The store is empty
 * after a reboot, because no resource is running then. Resource operations wait for these methods,
 * so they must not block on disk I/O. An implementation must log its own errors.
 */
public interface StartedResourceStore {
  /** A store that persists nothing. */
  StartedResourceStore NONE =
      new StartedResourceStore() {
        @Override
        public List<OperationRequest> load() {
          return List.of();
        }

        @Override
        public void keep(OperationRequest started) {}

        @Override
        public void forget(String resource) {}
      };

  /** Returns the requests that earlier processes stored. It is called before any change. */
  List<OperationRequest> load();

  /** Stores the start request of a resource, replacing any previous entry. */
  void keep(OperationRequest started);

  /** Removes the start request of a resource that was stopped. */
  void forget(String resource);
}
