package io.rulemaker.tools.common;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The process that called a tool. A tool may run inside the node service, as root, on behalf of any
 * user. It must therefore reach files, streams and environment variables only through this
 * interface, which accesses them with the caller's privileges.
 */
public interface CallingProcess {

  /** Returns an environment variable, unless it is unset or empty. */
  Optional<String> variable(String name);

  /** Reads a file or pipe; a relative path is resolved against the caller's working directory. */
  byte[] readFile(String path) throws IOException;

  /** Reads standard input to its end. */
  byte[] readStandardInput() throws IOException;

  /** Creates or overwrites a file in place, so that descriptors that are open on it stay valid. */
  void writeFile(String path, byte[] content) throws IOException;

  /** Writes to standard output. No line break is added. */
  void print(String text);

  /** Writes to standard error. No line break is added. */
  void printError(String text);

  /**
   * Makes the caller show the output so far, and confirms that it is still waiting. This renews the
   * time limit of the call. Afterwards the caller never starts over in its own process, so a change
   * that follows is applied at most once.
   *
   * @throws java.io.UncheckedIOException if the caller has exited or given up
   */
  default void confirmWaiting() {}

  /**
   * Ensures that the tool runs in the caller's own process, where it may start programs, access
   * files directly and use unlimited CPU time. Inside the node service, this method does not
   * return; the client reruns the tool in its own process instead. Call it before any input, output
   * or change.
   *
   * @return the working directory
   */
  Path requireOwnProcess();

  /**
   * Like {@link #requireOwnProcess}, but lets a call by root continue inside the node service. For
   * work that is cheap on real input, and that hostile input could make expensive.
   */
  default void requireOwnProcessUnlessRoot() {
    requireOwnProcess();
  }
}
