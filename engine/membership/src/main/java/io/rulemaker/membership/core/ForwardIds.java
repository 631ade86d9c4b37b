package io.rulemaker.membership.core;

/**
 * Maps the numbers of local client requests to the ids under which they are forwarded. Each process
 * numbers its requests from 1, so without this mapping a late response meant for the previous
 * process could be matched to the wrong command.
 *
 * @param instance the identity of this process
 */
public record ForwardIds(String instance) {
  /**
   * The exclusive upper bound of forwarding ids. The node service uses higher ids for its own
   * requests.
   */
  public static final long LIMIT = 1L << 60;

  /** Returns the id under which a request is forwarded to the leader. */
  public long idOf(long request) {
    return offset() + request;
  }

  /**
   * Returns the request number for a forwarding id. An id from another process matches no pending
   * request.
   */
  public long requestOf(long id) {
    return id - offset();
  }

  private long offset() {
    return (long) (instance.hashCode() & Integer.MAX_VALUE) << 28;
  }
}
