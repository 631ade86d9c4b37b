package io.rulemaker.transport.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.cib.integration.Integration;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.function.Consumer;
import org.eclipse.paho.mqttv5.client.IMqttToken;
import org.eclipse.paho.mqttv5.client.MqttAsyncClient;
import org.eclipse.paho.mqttv5.client.MqttCallback;
import org.eclipse.paho.mqttv5.client.MqttClientException;
import org.eclipse.paho.mqttv5.client.MqttConnectionOptions;
import org.eclipse.paho.mqttv5.client.MqttDisconnectResponse;
import org.eclipse.paho.mqttv5.client.persist.MemoryPersistence;
import org.eclipse.paho.mqttv5.common.MqttException;
import org.eclipse.paho.mqttv5.common.MqttMessage;
import org.eclipse.paho.mqttv5.common.packet.MqttProperties;
import org.eclipse.paho.mqttv5.common.packet.MqttReturnCode;
import org.slf4j.LoggerFactory;

/**
 * A connection to an MQTT 5 broker. It uses the client directly, because Camel's component discards
 * the reason codes with which a broker denies a publication or a subscription.
 */
final class MqttConnection implements MqttCallback, AutoCloseable {
  /** Each message is acknowledged, and may be delivered more than once. */
  static final int QOS = 1;

  private static final int KEEP_ALIVE_S = 10;
  private static final long DISCONNECT_TIMEOUT_MS = 1_000;

  private final Integration integration;
  private final MqttAsyncClient client;
  private final Consumer<MqttMessage> messages;

  /** Creates a client without connecting. The messages are passed on from the client's thread. */
  MqttConnection(Integration integration, String clientId, Consumer<MqttMessage> messages)
      throws MqttException {
    String server = integration.get("server", "");
    this.integration = integration;
    this.messages = messages;
    this.client =
        new MqttAsyncClient(
            server.contains("://") ? server : "tcp://" + server, clientId, new MemoryPersistence());
  }

  MqttAsyncClient client() {
    return client;
  }

  /** Connects, and returns the token that has the broker's response. */
  IMqttToken connect(MqttConnectionOptions options) throws IOException, GeneralSecurityException {
    options.setConnectionTimeout(Protocol.CONNECT_TIMEOUT_MS / 1000);
    options.setKeepAliveInterval(KEEP_ALIVE_S);
    if (!integration.get("user", "").isEmpty()) {
      options.setUserName(integration.get("user", ""));
      if (!integration.get("password", "").isEmpty()) {
        options.setPassword(integration.get("password", "").getBytes(UTF_8));
      }
    }
    if (integration.hasAuthority()) {
      options.setSocketFactory(CertificateAuthority.sockets(integration));
    }
    client.setCallback(this);
    try {
      return await(client.connect(options));
    } catch (MqttException e) {
      throw failure("connection", e);
    }
  }

  static IMqttToken await(IMqttToken token) throws MqttException {
    token.waitForCompletion(Protocol.RESPONSE_TIMEOUT_MS);
    return token;
  }

  /** Returns the reason code of an acknowledgement. A broker may omit it on success. */
  static int reasonCode(IMqttToken token) {
    int[] codes = token.getReasonCodes();
    return codes == null || codes.length == 0 ? MqttReturnCode.RETURN_CODE_SUCCESS : codes[0];
  }

  static boolean isRefusal(int reasonCode) {
    return reasonCode >= 0x80 && reasonCode <= 0xFF;
  }

  /** Describes the reason code with which the broker has refused a request. */
  static String refusal(String request, int reasonCode) {
    String meaning =
        switch (reasonCode) {
          case MqttReturnCode.RETURN_CODE_BAD_USERNAME_OR_PASSWORD -> "bad user name or password, ";
          case MqttReturnCode.RETURN_CODE_NOT_AUTHORIZED -> "not authorized, ";
          case MqttReturnCode.RETURN_CODE_QUOTA_EXCEEDED -> "quota exceeded, ";
          default -> "";
        };
    return "the broker denied the %s (%sreason code 0x%02X)"
        .formatted(request, meaning, reasonCode);
  }

  static IntegrationException failure(String request, MqttException e) {
    int code = e.getReasonCode();
    String reason;
    if (isRefusal(code)) {
      reason = refusal(request, code);
    } else if (code == MqttClientException.REASON_CODE_CLIENT_TIMEOUT) {
      reason = "timed out";
    } else if (code == MqttClientException.REASON_CODE_CONNECTION_LOST) {
      reason = "the connection was lost";
    } else {
      reason = FailureReason.of(e);
    }
    return new IntegrationException(reason, e);
  }

  @Override
  public void messageArrived(String topic, MqttMessage message) {
    messages.accept(message);
  }

  @Override
  public void disconnected(MqttDisconnectResponse response) {}

  @Override
  public void mqttErrorOccurred(MqttException exception) {}

  @Override
  public void deliveryComplete(IMqttToken token) {}

  @Override
  public void connectComplete(boolean reconnect, String server) {}

  @Override
  public void authPacketArrived(int reasonCode, MqttProperties properties) {}

  @Override
  public void close() {
    boolean interrupted = Thread.interrupted();
    try {
      try {
        if (client.isConnected()) {
          client.disconnect(0).waitForCompletion(DISCONNECT_TIMEOUT_MS);
        }
      } finally {
        client.disconnectForcibly(0, 1, false);
        client.close(true);
      }
    } catch (MqttException | RuntimeException e) {
      LoggerFactory.getLogger(MqttConnection.class)
          .debug(
              "Cannot close the connection of integration {}: {}",
              integration.id(),
              FailureReason.of(e));
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
