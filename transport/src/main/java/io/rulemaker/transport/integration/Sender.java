package io.rulemaker.transport.integration;

import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Sends events to one external system, and connects when necessary. Only one thread may use it at a
 * time.
 */
public final class Sender implements AutoCloseable {
  private final Callable<Integration> settings;
  private @Nullable Protocol connection;

  /**
   * Creates a sender without connecting.
   *
   * @param settings supplies the integration with its secrets resolved, for each connection
   */
  public Sender(Callable<Integration> settings) {
    this.settings = settings;
  }

  /** Makes one attempt to deliver an event, and waits for the reply. */
  public DeliveryResult send(OutgoingEvent event) {
    DeliveryResult result;
    try {
      if (connection == null) {
        connection = connect(requireValid(settings.call()));
      }
      result = connection.send(event);
    } catch (Exception e) { // Client libraries may throw anything.
      result = DeliveryResult.retry(e);
    }
    if (result.outcome() == DeliveryOutcome.RETRY) {
      close();
    }
    return result;
  }

  /** Validates an integration again, now that its secret references are resolved. */
  static Integration requireValid(Integration integration) throws IntegrationException {
    Optional<String> problem = integration.problem();
    if (problem.isPresent()) {
      throw new IntegrationException(problem.get());
    }
    return integration;
  }

  private static Protocol connect(Integration integration) throws Exception {
    return switch (integration.kind()) {
      case WEBHOOK -> new WebhookSender(integration);
      case KAFKA -> new KafkaSender(integration);
      case MQTT -> new MqttSender(integration);
      case MAIL -> new MailSender(integration);
      case SYSLOG -> new SyslogSender(integration);
    };
  }

  @Override
  public void close() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
