/**
 * Tests storage clusters on guest kernels: clients write continuously while faults are injected.
 */
package io.rulemaker.harness.lab.failover;
