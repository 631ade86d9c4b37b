/** Infrastructure shared by all commands: console output, failures, exit codes and the version. */
package io.rulemaker.cli.console;
