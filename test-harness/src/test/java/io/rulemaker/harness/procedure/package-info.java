/**
 * Runs operating procedures on Pacemaker and Rulemaker, and compares their effects on the services.
 */
package io.rulemaker.harness.procedure;
