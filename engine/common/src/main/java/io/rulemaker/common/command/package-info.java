/** Exit codes and option parsing for the commands and for the tools that agents call. */
package io.rulemaker.common.command;
