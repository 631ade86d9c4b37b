/**
 * Tests that resource usage levels off in a long run: the verdict that the simulation and the lab
 * share, and the soak test on lab hosts.
 */
package io.rulemaker.harness.soak;
