package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;
import static io.rulemaker.cib.integration.Integration.EVENT_FORMAT;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Throwables;
import io.rulemaker.admin.ConfigurationChanges;
import io.rulemaker.admin.ConfigurationQueries.IntegrationState;
import io.rulemaker.agents.ResolvedSecrets;
import io.rulemaker.agents.SecretStore;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.transport.integration.DeliveryResult;
import io.rulemaker.transport.integration.OutgoingEvent;
import io.rulemaker.transport.integration.Sender;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages integrations: external systems that receive events or send messages. */
@Command(
    name = "integration",
    description =
        "Manage integrations with external systems. An integration either sends failures,"
            + " decisions and incidents to an external system, or sets node attributes from that"
            + " system's messages.")
public final class IntegrationCommand extends ClusterChangeCommand {

  @Command(
      name = "add",
      description = {
        "Add an integration, or replace the one with the same name. To remove it, use 'configure"
            + " delete NAME'.",
        "Each KIND takes these NAME=VALUE parameters:%n  webhook  url; optionally user and"
            + " password, or token%n  kafka    brokers, topic; optionally Kafka client"
            + " properties%n  mqtt     server, topic; optionally user and password%n  mail"
            + "     server, from, to; optionally user and password%n  syslog   server",
        "The parameter 'ca' names a private certificate authority for any kind: PEM text, or"
            + " {secret:NAME}.",
        "The parameter 'events' selects the event types to send: failure, news (node and leader"
            + " changes), decision and incident (default: all)."
      })
  static void add(
      @Mixin ChangeSession session,
      @Option(
              names = "--receive",
              description =
                  "Receive messages instead of sending events. KIND must be webhook, kafka or"
                      + " mqtt. Each message sets the node attribute given by the parameters"
                      + " node=, name= and value=. Each of these is a literal or a JSON pointer"
                      + " into the message, such as node=/host.")
          boolean receive,
      @Parameters(index = "0", paramLabel = "NAME", description = "Name of the integration.")
          String id,
      @Parameters(
              index = "1",
              paramLabel = "KIND",
              description = "Protocol: webhook, kafka, mqtt, mail or syslog.")
          String kind,
      @Parameters(
              index = "2..*",
              arity = "0..*",
              paramLabel = "NAME=VALUE",
              description = "Parameters of the protocol, such as url=https://example.org/hook.")
          List<String> pairs) {
    Map<String, String> parameters = Arguments.parse(pairs);
    parameters.values().removeIf(Objects::isNull);
    session.apply(ConfigurationChanges.addIntegration(id, kind, receive, parameters));
  }

  @Command(
      name = "list",
      description =
          "List the integrations with their connection states and delivery results. Secrets are hidden.")
  static void list(@Mixin LiveSession session) {
    List<IntegrationState> all = session.admin().configuration().integrations();
    session.output.list(all, IntegrationCommand::line, "integrations", "integration");
  }

  private static String line(IntegrationState state) {
    String direction = state.receives() ? ", receives " : " ";
    String problem = state.problem().isEmpty() ? "" : " FAILING: " + state.problem();
    return state.id()
        + ": "
        + state.kind()
        + direction
        + state.parameters()
        + problem
        + "\n  "
        + state.status().summary();
  }

  @Command(
      name = "test",
      description =
          "Send a test event through an integration, from this machine, and report whether it was delivered, was rejected, or would be retried.")
  static void test(
      @Mixin LiveSession session,
      @Parameters(paramLabel = "NAME", description = "Name of the integration.") String id)
      throws JsonProcessingException {
    session.output.rejectXml();
    session.requireRunningCluster("integration test");
    Integration integration = session.admin().configuration().integration(id);
    if (integration.receives()) {
      throw INVALID_ARGUMENT.exception(
          "Integration '%s' only receives messages. To test it, send one from the external system.",
          id);
    }
    String text = "Test of integration " + id;
    String now = Instant.now().toString();
    Map<String, Object> event =
        Map.of("format", EVENT_FORMAT, "id", "test", "kind", "test", "at", now, "text", text);
    ResolvedSecrets secrets = new ResolvedSecrets(SecretStore.standard());
    Integration resolved = integration.with(secrets.resolve(integration.parameters()));
    if (secrets.problem().isPresent()) {
      throw UNAVAILABLE.exception("Cannot use integration '%s': %s", id, secrets.problem().get());
    }
    DeliveryResult result;
    try (Sender sender = new Sender(() -> resolved)) {
      String json = new ObjectMapper().writeValueAsString(event);
      result = sender.send(new OutgoingEvent(text, OutgoingEvent.Severity.NOTICE, json));
    }
    if (result.outcome() != DeliveryOutcome.DELIVERED) {
      throw UNAVAILABLE.exception(
          "Failed to send to integration '%s' (result: %s): %s",
          id, result.outcome(), secrets.redact(describe(result)));
    }
    session.output.show(event, "Sent a test event to integration " + id + " (result: delivered)");
  }

  /** Adds the message of the client library, which the status omits. */
  private static String describe(DeliveryResult result) {
    String detail =
        result.cause() == null ? null : Throwables.getRootCause(result.cause()).getMessage();
    return detail == null || detail.equals(result.reason())
        ? result.reason()
        : result.reason() + " (" + detail.strip() + ")";
  }
}
