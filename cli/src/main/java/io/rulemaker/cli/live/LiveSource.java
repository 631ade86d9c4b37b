package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;

/** Locates and connects to the member that commands talk to. */
@FunctionalInterface
public interface LiveSource {

  /**
   * Connects to a member.
   *
   * @param whom the options that select the member
   * @throws CommandFailure if no member is reachable
   */
  Live open(MemberOptions whom) throws CommandFailure;
}
