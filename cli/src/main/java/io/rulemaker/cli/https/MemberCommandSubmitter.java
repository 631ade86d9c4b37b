package io.rulemaker.cli.https;

import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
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
