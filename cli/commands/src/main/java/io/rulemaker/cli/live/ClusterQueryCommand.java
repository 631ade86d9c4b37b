package io.rulemaker.cli.live;

import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/**
 * Base class that declares the exit codes of commands that query the cluster, including their
 * subcommands.
 */
@Command(
    scope = ScopeType.INHERIT,
    exitCodeList = {
      LiveExitCodes.DONE,
      LiveExitCodes.USAGE,
      LiveExitCodes.TEMPORARY,
      LiveExitCodes.DENIED,
      LiveExitCodes.NOT_CONNECTED,
      LiveExitCodes.NO_SUCH_THING
    })
abstract class ClusterQueryCommand {}
