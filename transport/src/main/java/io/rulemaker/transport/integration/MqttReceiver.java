package io.rulemaker.transport.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.rulemaker.cib.integration.Integration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.eclipse.paho.mqttv5.client.MqttAsyncClient;
import org.eclipse.paho.mqttv5.client.MqttConnectionOptions;
import org.eclipse.paho.mqttv5.common.MqttException;
import org.eclipse.paho.mqttv5.common.MqttMessage;
import org.eclipse.paho.mqttv5.common.MqttSubscription;

/**
 * Consumes an MQTT topic in a persistent session, so that the broker keeps the messages that are
 * unacknowledged or that arrive while the cluster has no leader.
 */
record MqttReceiver(Integration integration, String subscriber) implements Receiver {
  private static final long SESSION_EXPIRY_S = TimeUnit.DAYS.toSeconds(1);
  private static final int MAX_UNACKNOWLEDGED = 100;

  /** Only messages with QoS 0, which the broker sends without limit, can fill the buffer. */
  private static final int MAX_BUFFERED = 1_000;

  private static final long CHECK_INTERVAL_MS = 200;

  @Override
  public void run(Listener listener) throws Exception {
    BlockingQueue<MqttMessage> buffer = new LinkedBlockingQueue<>();
    AtomicInteger dropped = new AtomicInteger();
    Consumer<MqttMessage> arrived =
        message -> {
          if (message.getQos() > 0 || buffer.size() < MAX_BUFFERED) {
            buffer.add(message);
          } else {
            dropped.incrementAndGet();
          }
        };
    try (MqttConnection connection = new MqttConnection(integration, clientId(), arrived)) {
      MqttAsyncClient client = connection.client();
      subscribe(connection);
      listener.connected();
      while (client.isConnected() || !buffer.isEmpty()) {
        MqttMessage message = buffer.poll(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
        if (message != null) {
          listener.received(new String(message.getPayload(), UTF_8));
          if (client.isConnected()) {
            client.messageArrivedComplete(message.getId(), message.getQos());
          }
        }
        if (dropped.get() > 0) {
          listener.dropped(dropped.getAndSet(0));
        }
      }
      throw new IntegrationException("the connection was lost");
    } catch (MqttException e) {
      throw MqttConnection.failure("subscription", e);
    }
  }

  /** A session keeps its subscriptions, so another topic needs another session. */
  private String clientId() {
    String topic = integration.get("topic", "");
    return subscriber + "-" + Hashing.sha256().hashString(topic, UTF_8).toString().substring(0, 8);
  }

  private void subscribe(MqttConnection connection) throws Exception {
    MqttConnectionOptions options = new MqttConnectionOptions();
    options.setCleanStart(false);
    options.setSessionExpiryInterval(SESSION_EXPIRY_S);
    options.setReceiveMaximum(MAX_UNACKNOWLEDGED);
    connection.client().setManualAcks(true);
    connection.connect(options);
    MqttSubscription topic = new MqttSubscription(integration.get("topic", ""), MqttConnection.QOS);
    int code =
        MqttConnection.reasonCode(MqttConnection.await(connection.client().subscribe(topic)));
    if (MqttConnection.isRefusal(code)) {
      throw new IntegrationException(MqttConnection.refusal("subscription", code));
    }
  }
}
