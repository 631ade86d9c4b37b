package io.rulemaker.agents;

import io.rulemaker.controller.port.HeldResource;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Persists the record of what this node may be running across service restarts. The store is empty
 * after a reboot, because no resource is running then. Resource operations wait for these methods,
 * so they must not block on disk I/O.
 */
public interface StartedResourceStore {

  /** Returns the entries that earlier processes stored. It is called before any change. */
  List<HeldResource> load();

  /** Stores the entry of a resource, replacing any previous one. */
  void keep(HeldResource started) throws IOException;

  /** Removes the entry of a resource that was stopped, and logs any error. */
  void forget(String resource);

  /** A store that keeps its entries in a map, by resource. */
  record InMemory(Map<String, HeldResource> entries) implements StartedResourceStore {
    @Override
    public List<HeldResource> load() {
      return List.copyOf(entries.values());
    }

    @Override
    public void keep(HeldResource started) {
      entries.put(started.hold().resource(), started);
    }

    @Override
    public void forget(String resource) {
      entries.remove(resource);
    }
  }
}
