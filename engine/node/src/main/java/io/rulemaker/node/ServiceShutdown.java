package io.rulemaker.node;

import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.thread.FixedPool;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.runtime.MemberLoop;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.node.runtime.ServiceManager;
import io.rulemaker.node.safety.NodeWatchdog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shuts down the node service: first moves its resources away, then closes its components. */
final class ServiceShutdown {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceShutdown.class);

  /** The time that systemd allows for closing the components after the escalation, in ms. */
  private static final long EXIT_MARGIN_MS = TimeUnit.MINUTES.toMillis(1);

  private static final long REQUEST_RETRY_INTERVAL_MS = 1_000;

  /**
   * If the shutdown request keeps being rejected, a warning is logged once per this many attempts.
   */
  private static final int REJECTIONS_PER_LOG_LINE = 30;

  private final ServiceManager manager;
  private final NodeWatchdog watchdog;
  private final FixedPool thread = new FixedPool(1, "shutdown");
  private final AtomicBoolean started = new AtomicBoolean();
  private final CompletableFuture<Integer> result = new CompletableFuture<>();

  ServiceShutdown(ServiceManager manager, NodeWatchdog watchdog) {
    this.manager = manager;
    this.watchdog = watchdog;
  }

  /**
   * Requests that the cluster move this node's resources away, and retries until the request is
   * accepted.
   *
   * @param escalationMs how long the resources may take to stop (L-2)
   * @param onTimeout receives the reason if the resources do not stop in time
   */
  void evacuate(
      String node,
      MemberLoop loop,
      NodeTimers timers,
      long escalationMs,
      Consumer<String> onTimeout) {
    LOG.info("Shutdown requested; moving resources off this node first");
    manager.extendTimeout(escalationMs + EXIT_MARGIN_MS);
    timers.after(escalationMs, () -> onTimeout.accept("the local resources did not stop in time"));
    requestShutdown(node, loop, timers, 1);
  }

  private static void requestShutdown(
      String node, MemberLoop loop, NodeTimers timers, int attempt) {
    loop.ask(
        new Command.SubmitEvent(new Event.ShutdownRequested(node)),
        reply -> {
          if (reply instanceof Reply.Refused refused) {
            if (attempt % REJECTIONS_PER_LOG_LINE == 1) {
              LOG.warn(
                  "Cannot move resources off this node yet; retrying the shutdown request: {}",
                  refused.text());
            }
            timers.after(
                REQUEST_RETRY_INTERVAL_MS, () -> requestShutdown(node, loop, timers, attempt + 1));
          }
        });
  }

  /** Closes the components in order on a separate thread, unless shutdown has already begun. */
  void begin(int exitCode, List<AutoCloseable> components) {
    if (!started.compareAndSet(false, true)) {
      return;
    }
    manager.stopping();
    thread.execute(
        () -> {
          try {
            components.forEach(ServiceShutdown::close);
            watchdog.stop(exitCode == ExitCodes.OK);
          } finally {
            result.complete(exitCode);
          }
        });
    thread.shutdown();
  }

  static void close(AutoCloseable component) {
    try {
      component.close();
    } catch (Exception e) {
      LOG.warn(
          "Cannot close {}; continuing the shutdown: {}",
          component.getClass().getSimpleName(),
          e.getMessage());
    }
  }

  /** Waits until shutdown is complete and returns the exit code. */
  int await() {
    return result.join();
  }
}
