/** Infrastructure shared by all commands: the console, output formats and error reporting. */
package io.rulemaker.cli.console;
