package io.rulemaker.admin.change;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Delays the exit of this process, such as after Ctrl-C, until it is closed. It protects an
 * operation whose intermediate state must not last, such as the stopped resource of a restart.
 */
public final class Uninterruptible implements AutoCloseable {
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final Thread hook;

  /** Begins the protection; throws {@link IllegalStateException} if the process is exiting. */
  public Uninterruptible(Consumer<String> warnings) {
    hook = new Thread(() -> delayExit(warnings), "finish-operation");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private void delayExit(Consumer<String> warnings) {
    try {
      warnings.accept("Interrupted: finishing the operation before exiting.");
    } finally {
      closed.join();
    }
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException exiting) {
      closed.complete(null);
    }
  }
}
