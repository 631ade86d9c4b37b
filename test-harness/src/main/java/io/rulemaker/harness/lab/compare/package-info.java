/**
 * Measures Rulemaker beside Pacemaker and keepalived in the lab, and generates the tables and plots
 * of the performance page from the stored results.
 */
package io.rulemaker.harness.lab.compare;
