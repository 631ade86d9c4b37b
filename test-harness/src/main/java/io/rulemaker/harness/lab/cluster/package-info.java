/** Measures the client-visible downtime and checks the safety of clusters in the lab. */
package io.rulemaker.harness.lab.cluster;
