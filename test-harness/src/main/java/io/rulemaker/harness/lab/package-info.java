/** Runs the hosts of a cluster as Linux namespaces and injects faults into them. */
package io.rulemaker.harness.lab;
