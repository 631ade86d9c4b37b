/** Checks the effects of a decision by simulating it on a copy of the cluster. */
package io.rulemaker.analysis.guard;
