/** The log, the timeline and the host report of a node. */
package io.rulemaker.node.diagnostics;
