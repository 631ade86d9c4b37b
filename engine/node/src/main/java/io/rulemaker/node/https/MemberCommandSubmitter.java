package io.rulemaker.node.https;

import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.function.Consumer;

/** Submits commands to the local member. */
@FunctionalInterface
public interface MemberCommandSubmitter {

  /**
   * Submits a command to the member.
   *
   * @param user the requesting user; null to see only data that every authenticated user may see
   * @param answer receives the reply once, possibly on another thread
   */
  void ask(String user, Command command, Consumer<Reply> answer);
}
