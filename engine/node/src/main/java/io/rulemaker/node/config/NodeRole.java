package io.rulemaker.node.config;

import java.util.List;

/**
 * The role of a node in its cluster.
 *
 * @param addresses the addresses of an executor or of a member waiting to be added, one {@code
 *     host:port} per link; other members' addresses are in the member list
 * @param withoutLeaderMs how long an executor waits without a leader before it applies {@code
 *     no-quorum-policy}, in ms
 */
public record NodeRole(boolean isExecutor, List<String> addresses, long withoutLeaderMs) {
  public static final String MEMBER_NAME = "member";
  public static final String EXECUTOR_NAME = "executor";

  static final long DEFAULT_LEADERLESS_TIMEOUT_MS = 60_000;

  public NodeRole {
    addresses = List.copyOf(addresses);
  }
}
