package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;

/** Locates and connects to the member that commands talk to. */
@FunctionalInterface
public interface LiveConnector {

  /**
   * Connects to a member.
   *
   * @param whom the options that select the member
   * @throws CommandFailure if no member is reachable
   */
  LiveConnection open(MemberOptions whom) throws CommandFailure;
}
