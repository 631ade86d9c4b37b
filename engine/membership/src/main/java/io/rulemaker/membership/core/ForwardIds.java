package io.rulemaker.membership.core;

/**
 * Maps the numbers of local client requests to the ids under which they are forwarded. Each process
 * numbers its requests from 1, so a late response to its predecessor would otherwise acknowledge a
 * different command.
 *
 * @param instance the identity of this process
 */
public record ForwardIds(String instance) {
  /** All ids are below this one; the service uses the higher ones for requests of its own. */
  public static final long LIMIT = 1L << 60;

  /** Returns the id under which a request is forwarded to the leader. */
  public long idOf(long request) {
    return offset() + request;
  }

  /** Returns the request that a response answers; no pending one if it was for another process. */
  public long requestOf(long id) {
    return id - offset();
  }

  private long offset() {
    return (long) (instance.hashCode() & Integer.MAX_VALUE) << 28;
  }
}
