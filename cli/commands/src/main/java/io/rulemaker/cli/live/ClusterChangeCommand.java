package io.rulemaker.cli.live;

import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/**
 * Base class that declares the exit codes of commands that change the cluster, including their
 * subcommands.
 */
@Command(
    scope = ScopeType.INHERIT,
    exitCodeList = {
      LiveExitCodes.DONE,
      LiveExitCodes.CONDITION_NOT_MET,
      LiveExitCodes.USAGE,
      LiveExitCodes.BAD_INPUT,
      LiveExitCodes.TEMPORARY,
      LiveExitCodes.DENIED,
      LiveExitCodes.CONFIGURATION,
      LiveExitCodes.NOT_CONNECTED,
      LiveExitCodes.OUTDATED,
      LiveExitCodes.NO_SUCH_THING,
      LiveExitCodes.NO_QUORUM,
      LiveExitCodes.UNSAFE,
      LiveExitCodes.EXISTS,
      LiveExitCodes.TIMEOUT
    })
abstract class ClusterChangeCommand {}
