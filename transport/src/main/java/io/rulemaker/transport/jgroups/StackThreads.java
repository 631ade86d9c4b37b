package io.rulemaker.transport.jgroups;

import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.common.thread.ThreadPriority;
import org.jgroups.protocols.TP;
import org.jgroups.util.DefaultThreadFactory;

/**
 * Creates the threads of JGroups. With its own, a shortage of threads is an error that ends the
 * thread that accepts connections, and the timer loses each recurring task that it cannot hand off.
 */
final class StackThreads extends DefaultThreadFactory {
  private static final int RESERVE_THREADS = 4;

  StackThreads() {
    super("jgroups", /* createDaemons= */ true, /* use_numbering= */ false);
  }

  /** Replaces the pool of a transport that has been initialized, but not started. */
  static void replacePool(TP transport) {
    int maxThreads = transport.getThreadPool().getMaxThreads();
    transport
        .getThreadPool()
        .setThreadPool(
            new ElasticPool(
                RESERVE_THREADS,
                maxThreads,
                task -> ThreadPriority.realTimeThread(task, "jgroups")));
  }

  @Override
  protected Thread newThread(Runnable task, String name, String address, String cluster) {
    String fullName = super.newThread(task, name, address, cluster).getName();
    return ThreadPriority.realTimeThread(task, "jgroups-" + fullName);
  }
}
