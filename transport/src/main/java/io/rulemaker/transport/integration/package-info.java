/**
 * Exchanges events with external systems: webhooks, Kafka and MQTT topics, email and syslog. Each
 * protocol maps the replies of its peer to a {@link DeliveryResult}.
 */
@NullMarked
package io.rulemaker.transport.integration;

import org.jspecify.annotations.NullMarked;
