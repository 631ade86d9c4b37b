/**
 * The value syntax of the CIB: scores, booleans, durations, dates and names (specification chapter
 * 01 §2).
 */
package io.rulemaker.cib.value;
