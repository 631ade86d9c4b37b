/** Explains decisions. */
package io.rulemaker.analysis.explain;
