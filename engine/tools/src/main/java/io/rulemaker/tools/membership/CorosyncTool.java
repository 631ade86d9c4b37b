package io.rulemaker.tools.membership;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;

/** Base class of the Corosync status tools, which report every error with exit code 1. */
abstract class CorosyncTool extends Tool {

  /** Prints the report, and returns the exit status. */
  abstract ExitStatus report(MemberView members);

  @Override
  protected final ExitStatus run() {
    try {
      return report(new MemberView(call.live().admin().state()));
    } catch (AdminException e) {
      throw ExitStatus.ERROR.exception(e.getMessage());
    }
  }

  @Override
  protected String errorText(ToolException failure) {
    return failure.getMessage();
  }

  static ToolException unsupported(String options, String advice) {
    return ExitStatus.ERROR.exception("Not supported: %s. %s", options, advice);
  }
}
