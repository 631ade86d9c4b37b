package io.rulemaker.node.runtime;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.command.ExitCodes;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs every exception that ends a thread or a task. If the thread is {@linkplain
 * DaemonThread#vital vital}, it also terminates the service, which is then restarted or fenced.
 *
 * @param exit terminates the process at once; a graceful shutdown may need the failed thread
 */
public record UncaughtFailures(IntConsumer exit) implements Thread.UncaughtExceptionHandler {
  private static final Logger LOG = LoggerFactory.getLogger(UncaughtFailures.class);

  @Override
  public void uncaughtException(Thread thread, Throwable failure) {
    if (!(thread instanceof DaemonThread daemon && daemon.isVital())) {
      LOG.error("A task on thread '{}' failed; Rulemaker keeps running", thread.getName(), failure);
      return;
    }
    try {
      LOG.error("Thread '{}' failed; terminating the node service", thread.getName(), failure);
    } finally {
      exit.accept(ExitCodes.INTERNAL);
    }
  }
}
