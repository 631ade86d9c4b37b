package io.rulemaker.cli.live;

import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/**
 * Base class with the shared help settings of commands that change the configuration, and of their
 * subcommands.
 */
@Command(
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeList = {
      LiveExitCodes.DONE,
      LiveExitCodes.CONDITION_NOT_MET,
      LiveExitCodes.USAGE,
      LiveExitCodes.BAD_INPUT,
      LiveExitCodes.TEMPORARY,
      LiveExitCodes.DENIED,
      LiveExitCodes.CONFIGURATION,
      LiveExitCodes.NOT_CONNECTED,
      LiveExitCodes.NO_SUCH_THING,
      LiveExitCodes.NO_QUORUM,
      LiveExitCodes.EXISTS,
      LiveExitCodes.TIMEOUT
    })
abstract class ClusterChangeCommand {}
