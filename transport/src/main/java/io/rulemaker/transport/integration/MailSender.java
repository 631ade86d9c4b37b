package io.rulemaker.transport.integration;

import com.google.common.base.Throwables;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends each event as an email. */
final class MailSender implements Protocol {
  /** The SMTP client uses the reply of the server as the message of an exception. */
  private static final Pattern REPLY = Pattern.compile("([45]\\d\\d)([ -].*|\\s*)", Pattern.DOTALL);

  /** The permanent replies that concern the login or its encryption (RFC 4954), not the message. */
  private static final Set<Integer> LOGIN_FAILURES = Set.of(530, 534, 535, 538);

  private final String uri;
  private final Map<String, Object> options = new HashMap<>();
  private final boolean hasSeveralRecipients;
  private final ComponentProducer producer;

  MailSender(Integration integration) throws Exception {
    String server = integration.get("server", "");
    uri = server.contains("://") ? server : "smtp://" + server;
    hasSeveralRecipients = integration.get("to", "").matches(".*[,;].*");
    options.put("from", integration.get("from", ""));
    options.put("to", integration.get("to", ""));
    options.put("connectionTimeout", String.valueOf(CONNECT_TIMEOUT_MS));
    options.put("useHeaderSubject", "true");
    boolean logsIn = !integration.get("user", "").isEmpty();
    if (logsIn) {
      options.put("username", integration.get("user", ""));
      options.put("password", integration.get("password", ""));
    }
    setProperty("connectiontimeout", String.valueOf(CONNECT_TIMEOUT_MS));
    setProperty("timeout", String.valueOf(RESPONSE_TIMEOUT_MS));
    options.put("mail.smtp.starttls.enable", "true");
    if (logsIn || integration.hasAuthority() || uri.startsWith("smtps:")) {
      options.put("mail.smtp.starttls.required", "true");
      setProperty("ssl.socketFactory", CertificateAuthority.sockets(integration));
      setProperty("ssl.checkserveridentity", "true");
      // Otherwise the client would try again with the runtime's authorities.
      setProperty("socketFactory.fallback", "false");
    } else {
      // Opportunistic TLS (RFC 7435): this mail would also be sent to a server without any TLS.
      setProperty("ssl.trust", "*");
      setProperty("ssl.checkserveridentity", "false");
    }
    producer = new ComponentProducer(uri, options);
  }

  private void setProperty(String name, Object value) {
    options.put("mail.smtp." + name, value);
    options.put("mail.smtps." + name, value);
  }

  @Override
  public DeliveryResult send(OutgoingEvent event) throws Exception {
    DeliveryResult result = send(producer, event);
    if (result.outcome() != DeliveryOutcome.REJECTED || !hasSeveralRecipients) {
      return result;
    }
    // One unknown recipient must not keep the mail from the others. Partial delivery is not the
    // first choice, because each retry for a deferred recipient would repeat it.
    Map<String, Object> partial = new HashMap<>(options);
    partial.put("mail.smtp.sendpartial", "true");
    partial.put("mail.smtps.sendpartial", "true");
    try (ComponentProducer remaining = new ComponentProducer(uri, partial)) {
      return send(remaining, event);
    }
  }

  private static DeliveryResult send(ComponentProducer producer, OutgoingEvent event)
      throws Exception {
    try {
      producer.send(event.json(), Map.of("Subject", event.subject()));
      return DeliveryResult.DELIVERED;
    } catch (Exception e) { // The exception types of the client are not on the class path.
      return classify(e).orElseThrow(() -> e).causedBy(e);
    }
  }

  private static Optional<DeliveryResult> classify(Exception failure) {
    DeliveryResult rejection = null;
    for (Throwable each : Throwables.getCausalChain(failure)) {
      String message = String.valueOf(each.getMessage());
      Matcher reply = REPLY.matcher(message);
      if (message.startsWith("STARTTLS is required")) {
        return Optional.of(
            DeliveryResult.retry(
                "the server does not offer STARTTLS, which is required with a password or 'ca'"));
      } else if (reply.matches()) {
        int code = Integer.parseInt(reply.group(1));
        String reason = "the server responded with code " + code;
        if (code < 500 || LOGIN_FAILURES.contains(code)) {
          return Optional.of(DeliveryResult.retry(reason));
        }
        rejection = DeliveryResult.rejected(reason);
      }
    }
    return Optional.ofNullable(rejection);
  }

  @Override
  public void close() {
    producer.close();
  }
}
