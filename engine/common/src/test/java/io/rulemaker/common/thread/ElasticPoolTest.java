package io.rulemaker.common.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.ThreadShortageException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the pools on a host that cannot create threads. */
@Timeout(30)
class ElasticPoolTest {
  private final AtomicBoolean shortage = new AtomicBoolean();
  private final BlockingQueue<Throwable> uncaught = new LinkedBlockingQueue<>();

  private Thread newThread(Runnable task) {
    if (shortage.get()) {
      throw new ThreadShortageException("test", new OutOfMemoryError());
    }
    Thread thread = new DaemonThread(task, "test");
    thread.setUncaughtExceptionHandler((any, failure) -> uncaught.add(failure));
    return thread;
  }

  @Test
  void blockedTasksDelayNoOther() throws Exception {
    ElasticPool pool = new ElasticPool(1, 100, this::newThread);
    CompletableFuture<Void> mount = new CompletableFuture<>();
    for (int i = 0; i < 20; i++) {
      pool.execute(mount::join);
    }
    assertEquals("done", pool.submit(() -> "done").get());
    mount.complete(null);
    pool.shutdown();
  }

  @Test
  void runsTasksWhileNoThreadCanBeCreated() throws Exception {
    ElasticPool pool = new ElasticPool(1, 100, this::newThread);
    shortage.set(true);
    assertEquals("during", pool.submit(() -> "during").get());
    shortage.set(false);
    assertEquals("after", pool.submit(() -> "after").get());
    pool.shutdown();
  }

  @Test
  void fixedPoolReportsAFailedTaskAndKeepsItsThread() throws Exception {
    FixedPool pool = new FixedPool(1, this::newThread);
    shortage.set(true);
    Error failure = new OutOfMemoryError();
    pool.execute(
        () -> {
          throw failure;
        });
    assertSame(failure, uncaught.take().getCause());
    assertEquals("done", pool.submit(() -> "done").get());
    pool.shutdown();
  }
}
