package io.rulemaker.cli.live;

import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/**
 * Base class with the shared help settings of commands that query a member without changing the
 * configuration.
 */
@Command(
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    sortOptions = false,
    exitCodeList = {
      LiveExitCodes.DONE,
      LiveExitCodes.USAGE,
      LiveExitCodes.TEMPORARY,
      LiveExitCodes.DENIED,
      LiveExitCodes.NOT_CONNECTED,
      LiveExitCodes.NO_SUCH_THING
    })
abstract class ClusterQueryCommand {}
