package io.rulemaker.transport.integration;

import io.rulemaker.cib.integration.Integration;
import java.util.HashMap;
import java.util.Map;

/** Derives the properties of a Kafka client from the parameters of an integration. */
final class KafkaProperties {
  private KafkaProperties() {}

  static Map<String, Object> of(Integration integration) throws IntegrationException {
    if (!integration.get("sasl.jaas.config", "").isEmpty()
        && integration.get("ssl.endpoint.identification.algorithm", "https").isBlank()) {
      throw new IntegrationException(
          "a password requires that the broker's host name is verified: remove the parameter"
              + " ssl.endpoint.identification.algorithm");
    }
    Map<String, Object> properties = new HashMap<>();
    if (integration.hasAuthority()) {
      properties.put("security.protocol", "SSL");
      properties.put("ssl.truststore.type", "PEM");
      properties.put("ssl.truststore.certificates", CertificateAuthority.pem(integration));
    }
    integration.parameters().entrySet().stream()
        .filter(parameter -> parameter.getKey().indexOf('.') > 0)
        .forEach(parameter -> properties.put(parameter.getKey(), parameter.getValue()));
    return properties;
  }
}
