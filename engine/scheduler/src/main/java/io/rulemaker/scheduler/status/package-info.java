/**
 * Reads the CIB status section into node states, roles, failures and initial actions (chapter 02).
 */
package io.rulemaker.scheduler.status;
