package io.rulemaker.transport.integration;

import com.google.common.base.Throwables;
import io.rulemaker.cib.integration.Integration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Writes each event to a Kafka topic. */
final class KafkaSender implements Protocol {
  private final ComponentProducer producer;

  KafkaSender(Integration integration) throws Exception {
    Map<String, Object> options = new HashMap<>();
    options.put("brokers", integration.get("brokers", ""));
    options.put("requestRequiredAcks", integration.get("acks", "all"));
    options.put("lingerMs", "0");
    options.put("maxBlockMs", String.valueOf(CONNECT_TIMEOUT_MS));
    options.put("requestTimeoutMs", String.valueOf(CONNECT_TIMEOUT_MS));
    options.put("deliveryTimeoutMs", String.valueOf(RESPONSE_TIMEOUT_MS));
    KafkaProperties.of(integration)
        .forEach((name, value) -> options.put("additionalProperties." + name, value));
    producer = new ComponentProducer("kafka:" + integration.get("topic", ""), options);
  }

  @Override
  public DeliveryResult send(OutgoingEvent event) throws Exception {
    try {
      producer.send(event.json(), Map.of());
      return DeliveryResult.DELIVERED;
    } catch (Exception e) { // Camel declares the generic Exception.
      return DeliveryResult.rejected(rejection(Throwables.getRootCause(e)).orElseThrow(() -> e))
          .causedBy(e);
    }
  }

  private static Optional<String> rejection(Throwable failure) {
    if (failure instanceof RecordTooLargeException
        || failure instanceof RecordBatchTooLargeException) {
      return Optional.of("the event exceeds the maximum size of a record");
    } else if (failure instanceof TopicAuthorizationException) {
      return Optional.of("the broker denied writing to the topic");
    } else if (failure instanceof InvalidRecordException
        || failure instanceof InvalidTopicException) {
      return Optional.of(
          "the broker refused the record (" + failure.getClass().getSimpleName() + ")");
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    producer.close();
  }
}
