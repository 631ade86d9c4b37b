/** Predicts the consequences of failures by simulation. */
package io.rulemaker.analysis.survive;
