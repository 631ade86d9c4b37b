package io.rulemaker.node.tools;

import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.tools.common.CallingProcess;
import java.util.List;

/**
 * The commands of the {@code rulemaker} program that the node service runs for a caller, like a
 * tool. The program that starts the service supplies them, so the service does not depend on it.
 */
public interface HostedCommands extends CommandParser {
  /** The name that the client sends in place of a tool's. */
  String PROGRAM = "rulemaker";

  /**
   * Runs a command and returns its exit code, or calls {@link CallingProcess#requireOwnProcess}.
   *
   * @param member the local member, restricted by the caller's ACLs
   * @param caller the user that the kernel has identified
   * @param analyzer runs validation and previews outside the service
   */
  int run(
      List<String> arguments,
      CallingProcess process,
      LiveConnection member,
      Caller caller,
      Analyzer analyzer);
}
