/** Runs the scheduler and the background analyses, and loads the policies that they use. */
package io.rulemaker.node.decision;
