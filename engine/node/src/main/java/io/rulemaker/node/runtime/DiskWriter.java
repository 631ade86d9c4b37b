package io.rulemaker.node.runtime;

import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.controller.port.ConfigurationStore;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the CIB on a dedicated thread, so that a slow disk delays neither heartbeats nor
 * failovers. If several versions are queued, only the newest is written. That version includes the
 * earlier changes, so every queued version is reported as stored.
 */
public final class DiskWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskWriter.class);

  private final ConfigurationStore store;
  private final Consumer<MemberInput> reports;
  private final BlockingQueue<MemberOutput.Store> queue = new LinkedBlockingQueue<>();
  private final Thread thread = ThreadPriority.computeThread(this::write, "disk-writer").vital();

  /** Creates a writer that reports {@code Stored} or {@code StoreFailed} for each request. */
  public DiskWriter(ConfigurationStore store, Consumer<MemberInput> reports) {
    this.store = store;
    this.reports = reports;
  }

  public void start() {
    thread.start();
  }

  public void store(MemberOutput.Store request) {
    queue.add(request);
  }

  private void write() {
    try {
      while (true) {
        List<MemberOutput.Store> requests = new ArrayList<>();
        requests.add(queue.take());
        queue.drainTo(requests);
        write(requests);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the service is shutting down
    }
  }

  private void write(List<MemberOutput.Store> requests) {
    try {
      store.store(requests.get(requests.size() - 1).document());
      requests.forEach(request -> reports.accept(new MemberInput.Stored(request.writeId())));
    } catch (StoreException e) {
      LOG.error("Failed to persist the latest configuration: {}", e.getMessage());
      fail(requests, e.getMessage());
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      LOG.error("Internal error while persisting the latest configuration", e);
      fail(requests, "internal error: " + e);
    }
  }

  private void fail(List<MemberOutput.Store> requests, String reason) {
    requests.forEach(request -> reports.accept(request.failureInput(reason)));
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
