/**
 * The status of a cluster as text, XML and HTML, and the scores of a decision (specification
 * chapter 09).
 *
 * <p>The native commands and the low-level tools use the same sections. The tools print the wording
 * of Pacemaker 2.1, and {@link io.rulemaker.analysis.report.Show#NATIVE} selects the newer one.
 */
package io.rulemaker.analysis.report;
