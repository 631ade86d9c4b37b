/** The value syntax of the CIB: scores, booleans, durations, dates and names (chapter 01 §2). */
package io.rulemaker.cib.value;
