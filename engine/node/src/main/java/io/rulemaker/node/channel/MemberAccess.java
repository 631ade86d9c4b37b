package io.rulemaker.node.channel;

/** Provides access to the local member on behalf of users. */
@FunctionalInterface
public interface MemberAccess {
  /** Returns the client for a user, or for the node service itself if the user is null. */
  MemberClient forUser(String user);
}
