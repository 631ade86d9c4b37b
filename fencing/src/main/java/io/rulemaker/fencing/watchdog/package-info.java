/** Self-fencing: the watchdog device of a node, and the rules for feeding it. */
package io.rulemaker.fencing.watchdog;
