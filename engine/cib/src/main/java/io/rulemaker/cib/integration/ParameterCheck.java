package io.rulemaker.cib.integration;

import io.rulemaker.cib.value.SecretReference;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Validates the parameter values of an integration. The client libraries run as root and can read
 * files and load classes, so only known forms are passed to them. Messages never quote a value,
 * because it may be a secret.
 */
record ParameterCheck(Integration integration) {
  /** The properties of the Kafka client that neither name a file nor load a class. */
  static final Set<String> KAFKA_PROPERTIES =
      Set.of(
          "acks",
          "client.id",
          "compression.type",
          "enable.idempotence",
          "group.id",
          "max.request.size",
          "sasl.jaas.config",
          "sasl.mechanism",
          "security.protocol",
          "ssl.endpoint.identification.algorithm",
          "ssl.key.password",
          "ssl.keystore.certificate.chain",
          "ssl.keystore.key",
          "ssl.keystore.type",
          "ssl.truststore.certificates",
          "ssl.truststore.type");

  private static final String ADDRESS = "([\\w.-]+|\\[[\\p{XDigit}:.]+\\])(:\\d{1,5})?";
  private static final String LOOPBACK =
      "(\\w+://)?([^/?#@]*@)?(localhost|127(\\.\\d{1,3}){3}|\\[::1\\])(:\\d+)?([/?].*)?";

  /** Matches what Camel would evaluate: a placeholder, a bean expression or a raw value. */
  private static final Pattern EXPRESSION =
      Pattern.compile("\\{\\{|^\\s*(#[A-Za-z]+[:(]|#autowired|RAW[({])");

  private record Format(String pattern, String description) {}

  /** Returns a one-line error message, or empty if all values are valid. */
  Optional<String> problem() {
    for (Map.Entry<String, String> each : new TreeMap<>(integration.parameters()).entrySet()) {
      String value = each.getValue();
      Format format = SecretReference.occursIn(value) ? null : format(each.getKey());
      if (format != null && !value.matches(format.pattern())) {
        return Optional.of("invalid " + each.getKey() + ": expected " + format.description());
      }
      if (EXPRESSION.matcher(value).find()) {
        return Optional.of(
            "invalid "
                + each.getKey()
                + ": it must not contain '{{', or start with '#WORD:' or 'RAW('");
      }
    }
    return missingTls()
        .map(remedy -> "a password or token requires TLS: use " + remedy)
        .or(this::unusedAuthority);
  }

  /** Returns an error if the connection would not be verified with the given authority. */
  private Optional<String> unusedAuthority() {
    if (!integration.hasAuthority()) {
      return Optional.empty();
    }
    if (has("ssl.truststore.certificates") || has("ssl.truststore.type")) {
      return Optional.of("ca replaces the parameters ssl.truststore.*: remove them");
    }
    String remedy =
        switch (integration.kind()) {
          case WEBHOOK -> differs("url", "https://.*") ? "an https:// URL" : null;
          case MQTT -> differs("server", "(ssl|wss)://.*") ? "server=ssl://HOST:PORT" : null;
          case SYSLOG -> differs("server", "tls://.*") ? "server=tls://HOST:PORT" : null;
          case KAFKA ->
              differs("security.protocol", "(?i)|SSL|SASL_SSL")
                  ? "security.protocol=SSL or SASL_SSL"
                  : null;
          case MAIL -> null; // The mail client requires STARTTLS when it connects.
        };
    return Optional.ofNullable(remedy).map(text -> "ca requires TLS: use " + text);
  }

  /** Returns the format of a parameter, or null if any text is valid. */
  private Format format(String name) {
    if (name.equals(Integration.AUTHORITY)) {
      return new Format(
          "(?s).*-----BEGIN CERTIFICATE-----.*",
          "certificates in PEM format, or {secret:NAME} for a file in /etc/rulemaker/secrets");
    }
    return switch (integration.kind().text() + " " + name) {
      case "webhook url" ->
          new Format(
              "https?://([^/?#@\\s]+@)?" + ADDRESS + "([/?][!-~&&[^\"#<>\\\\^`{|}]]*)?",
              "an http:// or https:// URL");
      case "kafka topic" -> new Format("[\\w.,-]+", "letters, digits, '.', '_' and '-'");
      case "kafka sasl.mechanism" ->
          new Format("PLAIN|SCRAM-SHA-(256|512)", "PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512");
      case "kafka sasl.jaas.config" ->
          new Format(
              "org\\.apache\\.kafka\\.common\\.security\\.(plain\\.Plain|scram\\.Scram)LoginModule .*",
              "Kafka's PlainLoginModule or ScramLoginModule");
      case "mqtt server" ->
          new Format(
              "((tcp|ssl|wss?)://)?" + ADDRESS + "(/[\\w./-]*)?",
              "HOST[:PORT], optionally after tcp://, ssl://, ws:// or wss://");
      case "mqtt topic" -> new Format("[^?\\p{Cc}]+", "a topic without '?'");
      case "mail server" -> new Format("(smtps?://)?" + ADDRESS, "[smtps://]HOST[:PORT]");
      case "syslog server" ->
          new Format(
              "((udp|tcp|tls)://)?" + ADDRESS,
              "HOST[:PORT], optionally after udp://, tcp:// or tls://");
      default -> null;
    };
  }

  /**
   * Returns advice on enabling TLS if credentials would otherwise leave this machine unencrypted.
   */
  private Optional<String> missingTls() {
    boolean hasUser = has("user") || has("password") || has("token");
    return Optional.ofNullable(
        switch (integration.kind()) {
          case WEBHOOK ->
              (hasUser || matches("url", "\\w+://[^/?#]*@.*")) && isExposed("url", "https://.*")
                  ? "an https:// URL"
                  : null;
          case MQTT ->
              hasUser && isExposed("server", "(ssl|wss)://.*") ? "server=ssl://HOST:PORT" : null;
          case KAFKA ->
              has("sasl.jaas.config")
                      && !matches("security.protocol", "(?i)SASL_SSL")
                      && hasRemoteBroker()
                  ? "security.protocol=SASL_SSL"
                  : null;
          case MAIL, SYSLOG -> null; // The mail client requires STARTTLS when it connects.
        });
  }

  private boolean isExposed(String name, String encrypted) {
    return differs(name, encrypted) && !matches(name, LOOPBACK);
  }

  /** Returns whether a value is known not to match. A secret is checked once it is resolved. */
  private boolean differs(String name, String pattern) {
    return !SecretReference.occursIn(integration.get(name, "")) && !matches(name, pattern);
  }

  private boolean hasRemoteBroker() {
    return !Arrays.stream(integration.get("brokers", "").split(","))
        .allMatch(broker -> broker.matches(LOOPBACK));
  }

  private boolean has(String name) {
    return !integration.get(name, "").isEmpty();
  }

  private boolean matches(String name, String pattern) {
    return integration.get(name, "").matches(pattern);
  }
}
