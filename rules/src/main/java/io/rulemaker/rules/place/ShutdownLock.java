package io.rulemaker.rules.place;

/**
 * Locks a resource to the node that was shut down while running it (K-2 to K-4).
 *
 * @param resource the resource
 * @param node the node that it waits for
 * @param since when the lock began, in seconds since the Unix epoch
 */
public record ShutdownLock(String resource, String node, long since) {
  /** The source name of scores caused by a shutdown lock. */
  public static final String SOURCE = "shutdown-lock";
}
