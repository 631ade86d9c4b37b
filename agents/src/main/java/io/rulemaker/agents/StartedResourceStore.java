package io.rulemaker.agents;

import io.rulemaker.controller.port.HeldResource;
import java.io.IOException;
import java.util.List;

/**
 * Persists the record of what this node may be running across service restarts. The store is empty
 * after a reboot, because no resource is running then. Resource operations wait for these methods,
 * so they must not block on disk I/O.
 */
public interface StartedResourceStore {
  /** A store that persists nothing. */
  StartedResourceStore NONE =
      new StartedResourceStore() {
        @Override
        public List<HeldResource> load() {
          return List.of();
        }

        @Override
        public void keep(HeldResource started) {}

        @Override
        public void forget(String resource) {}
      };

  /** Returns the entries that earlier processes stored. It is called before any change. */
  List<HeldResource> load();

  /** Stores the entry of a resource, replacing any previous one. */
  void keep(HeldResource started) throws IOException;

  /** Removes the entry of a resource that was stopped, and logs any error. */
  void forget(String resource);
}
