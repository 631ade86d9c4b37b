package io.rulemaker.harness.lab;

import io.rulemaker.common.DaemonThread;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** Performs I/O for the lab, and converts its checked exceptions to {@link LabException}. */
public final class LabIo {
  private LabIo() {}

  /** An I/O operation without a result. */
  public interface Task {
    void run() throws Exception;
  }

  /**
   * Runs a task and returns its result. A checked exception is wrapped in a {@link LabException}
   * whose message starts with "cannot " followed by {@code what}.
   */
  public static <T> T get(String what, Callable<T> task) throws LabException {
    try {
      return task.call();
    } catch (LabException | RuntimeException e) {
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("cannot " + what + ": interrupted", e);
    } catch (Exception e) {
      throw new LabException("cannot " + what + ": " + e.getMessage(), e);
    }
  }

  /** Like {@link #get}, for a task without a result. */
  public static void run(String what, Task task) throws LabException {
    get(
        what,
        () -> {
          task.run();
          return null;
        });
  }

  /** Returns the text of a resource in the package of a class. */
  public static String resource(Class<?> owner, String name) throws LabException {
    try (InputStream in = owner.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new LabException("cannot read '" + name + "': " + e.getMessage(), e);
    }
  }

  /**
   * Passes each output line of a process to a consumer, on a new thread, until the process exits.
   */
  public static void follow(Process process, Consumer<String> consumer) {
    Runnable reader =
        () -> {
          try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            output.lines().forEach(consumer);
          } catch (IOException | UncheckedIOException e) {
            // The stream is closed when the process is killed, so this is not an error.
          }
        };
    DaemonThread.begin(reader, "output-of-" + process.pid());
  }
}
