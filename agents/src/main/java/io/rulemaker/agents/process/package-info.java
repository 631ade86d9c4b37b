/** Runs child processes with a timeout, bounded output and their own session. */
package io.rulemaker.agents.process;
