/** Runs system commands, and sets the scheduling priority of threads. */
package io.rulemaker.node.host;
