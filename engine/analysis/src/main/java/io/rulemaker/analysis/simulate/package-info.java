/** Executes transitions against a CIB and injects events (specification chapter 09 §5-7). */
package io.rulemaker.analysis.simulate;
