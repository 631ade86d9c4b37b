/**
 * The command-line interface: options, output formats and exit codes. Contains no decision logic.
 */
package io.rulemaker.cli;
