/** Reads node states, roles and failures from the status section of a CIB (chapter 02). */
package io.rulemaker.scheduler.status;
