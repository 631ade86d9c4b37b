/** Explains why the scheduler placed each resource and scheduled each action. */
package io.rulemaker.analysis.explain;
