package io.rulemaker.transport.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.cib.integration.Integration;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.eclipse.paho.mqttv5.client.IMqttToken;
import org.eclipse.paho.mqttv5.client.MqttAsyncClient;
import org.eclipse.paho.mqttv5.client.MqttConnectionOptions;
import org.eclipse.paho.mqttv5.common.MqttException;
import org.eclipse.paho.mqttv5.common.packet.MqttProperties;
import org.eclipse.paho.mqttv5.common.packet.MqttReturnCode;
import org.jspecify.annotations.Nullable;

/** Publishes each event to an MQTT topic. */
final class MqttSender implements Protocol {
  /** The reason codes that would be the same for another attempt. */
  private static final Set<Integer> PERMANENT =
      Set.of(
          MqttReturnCode.RETURN_CODE_NOT_AUTHORIZED,
          MqttReturnCode.RETURN_CODE_TOPIC_NAME_INVALID,
          MqttReturnCode.RETURN_CODE_PACKET_TOO_LARGE,
          MqttReturnCode.RETURN_CODE_PAYLOAD_FORMAT_INVALID);

  /** The most that a PUBLISH packet adds to the topic and the payload. */
  private static final int HEADER_BYTES = 16;

  private final Integration integration;
  private @Nullable MqttConnection connection;
  private long maxPacketBytes;

  MqttSender(Integration integration) {
    this.integration = integration;
  }

  @Override
  public DeliveryResult send(OutgoingEvent event) throws Exception {
    MqttAsyncClient client = connected();
    String topic = integration.get("topic", "");
    byte[] payload = event.json().getBytes(UTF_8);
    if (HEADER_BYTES + topic.getBytes(UTF_8).length + payload.length > maxPacketBytes) {
      return DeliveryResult.rejected(
          "the event exceeds the broker's maximum packet size of " + maxPacketBytes + " bytes");
    }
    try {
      IMqttToken token = client.publish(topic, payload, MqttConnection.QOS, /* retained= */ false);
      return classify(MqttConnection.reasonCode(MqttConnection.await(token)));
    } catch (MqttException e) {
      if (e.getReasonCode() == MqttException.REASON_CODE_INVALID_RETURN_CODE) {
        // Mosquitto acknowledges a message above its message_size_limit with a code that the
        // standard does not allow there, so the client reports only that the code is invalid.
        close();
        return DeliveryResult.rejected("the broker denied the publication, which may be too large");
      } else if (MqttConnection.isRefusal(e.getReasonCode())) {
        return classify(e.getReasonCode());
      }
      throw MqttConnection.failure("publication", e);
    }
  }

  private MqttAsyncClient connected() throws Exception {
    if (connection == null || !connection.client().isConnected()) {
      close();
      connection = new MqttConnection(integration, "rulemaker-" + UUID.randomUUID(), message -> {});
      MqttProperties broker =
          connection.connect(new MqttConnectionOptions()).getResponseProperties();
      maxPacketBytes = Objects.requireNonNullElse(broker.getMaximumPacketSize(), Long.MAX_VALUE);
    }
    return connection.client();
  }

  private static DeliveryResult classify(int reasonCode) {
    if (!MqttConnection.isRefusal(reasonCode)) {
      return DeliveryResult.DELIVERED;
    }
    String reason = MqttConnection.refusal("publication", reasonCode);
    return PERMANENT.contains(reasonCode)
        ? DeliveryResult.rejected(reason)
        : DeliveryResult.retry(reason);
  }

  @Override
  public void close() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
