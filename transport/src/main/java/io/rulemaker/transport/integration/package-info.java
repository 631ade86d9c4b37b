/**
 * Exchanges events with external systems through Camel components: webhooks, Kafka and MQTT topics,
 * email and syslog.
 */
package io.rulemaker.transport.integration;
