/**
 * The value syntax of the CIB: scores, booleans, durations, dates and names (specification chapter
 * 01 §2). Also checks the fields and the format version of data from files and peers.
 */
package io.rulemaker.cib.value;
