/** Executes transitions against a CIB and injects events (chapter 09 §5-7). */
package io.rulemaker.analysis.simulate;
