package io.rulemaker.common.process;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/** Recognizes and outlasts a temporary shortage of processes, descriptors or memory. */
public final class Shortages {
  /**
   * The JDK reports EAGAIN, ENOMEM, ENFILE and EMFILE only in the message, and without the number
   * if it cannot open a file.
   */
  private static final Pattern MESSAGE =
      Pattern.compile("error[=:] ?(11|12|23|24)\\b|Too many open files");

  private static final long RETRY_MS = 250;

  /** An operation on files that can be repeated. */
  public interface FileOperation<T> {
    T run() throws IOException;
  }

  private Shortages() {}

  static boolean caused(IOException failure) {
    return MESSAGE.matcher(String.valueOf(failure.getMessage())).find();
  }

  /**
   * Repeats an operation until the shortage has ended. The caller needs a deadline of its own, as
   * for a file system that hangs.
   */
  public static <T> T outlast(FileOperation<T> operation) throws IOException {
    while (true) {
      try {
        return operation.run();
      } catch (IOException e) {
        if (!caused(e) || Thread.currentThread().isInterrupted()) {
          throw e;
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
      }
    }
  }
}
