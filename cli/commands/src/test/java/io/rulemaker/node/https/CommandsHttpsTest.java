package io.rulemaker.node.https;

import io.rulemaker.cli.ServiceCommands;
import io.rulemaker.node.tools.CommandParser;

/** Base class for tests of an HTTPS server that has the parser of the command line. */
abstract class CommandsHttpsTest extends HttpsTest {
  @Override
  CommandParser commands() {
    return new ServiceCommands();
  }
}
