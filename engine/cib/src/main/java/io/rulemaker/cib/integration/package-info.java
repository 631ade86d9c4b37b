/** Integrations with external systems that receive events from the cluster or send events to it. */
package io.rulemaker.cib.integration;
