/** The history of a cluster for operators: a timeline, and the incidents in it. */
package io.rulemaker.analysis.history;
