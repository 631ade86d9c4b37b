/** Executes the actions and alerts that are dispatched to this node. */
package io.rulemaker.node.execution;
