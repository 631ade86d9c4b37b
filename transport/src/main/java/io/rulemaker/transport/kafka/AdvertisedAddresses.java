package io.rulemaker.transport.kafka;

import io.rulemaker.common.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Asks a bootstrap server which addresses the brokers advertise. Kafka's clients reveal them only
 * if they can connect to one, so this class uses their network layer, with its TLS and SASL
 * support.
 */
final class AdvertisedAddresses {
  private static final String CONNECTION = "0";
  private static final short METADATA_VERSION = 4;
  private static final int MAX_RESPONSE_BYTES = 1 << 20;
  private static final int BUFFER_BYTES = Selectable.USE_DEFAULT_BUFFER_SIZE;

  private AdvertisedAddresses() {}

  /** Returns the addresses as {@code host:port}; none if the server does not respond in time. */
  static List<String> query(KafkaSettings settings, InetSocketAddress server, int timeoutMs) {
    long deadlineMs = KafkaChannel.monotonicMs() + timeoutMs;
    MetadataRequest request = new MetadataRequest.Builder(List.of(), false).build(METADATA_VERSION);
    RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "rulemaker", 0);
    try (Metrics metrics = new Metrics();
        Selector selector = selector(settings, metrics)) {
      selector.connect(CONNECTION, server, BUFFER_BYTES, BUFFER_BYTES);
      await(selector, () -> selector.isChannelReady(CONNECTION), deadlineMs);
      selector.send(new NetworkSend(CONNECTION, request.toSend(header)));
      await(selector, () -> !selector.completedReceives().isEmpty(), deadlineMs);
      var payload = selector.completedReceives().iterator().next().payload();
      var response = (MetadataResponse) AbstractResponse.parseResponse(payload, header);
      return response.brokers().stream()
          .map(broker -> new HostPort(broker.host(), broker.port()).toString())
          .toList();
    } catch (IOException | RuntimeException e) {
      return List.of(); // The server may not be a broker, so its response can be anything.
    }
  }

  private static Selector selector(KafkaSettings settings, Metrics metrics) {
    LogContext log = new LogContext();
    ChannelBuilder channels =
        ClientUtils.createChannelBuilder(
            new AdminClientConfig(settings.common()), Time.SYSTEM, log);
    return new Selector(
        MAX_RESPONSE_BYTES,
        Selector.NO_IDLE_TIMEOUT_MS,
        metrics,
        Time.SYSTEM,
        "probe",
        Map.of(),
        false,
        channels,
        log);
  }

  private static void await(Selector selector, BooleanSupplier done, long deadlineMs)
      throws IOException {
    while (!done.getAsBoolean()) {
      long leftMs = deadlineMs - KafkaChannel.monotonicMs();
      if (leftMs <= 0 || !selector.disconnected().isEmpty()) {
        throw new IOException("no response");
      }
      selector.poll(leftMs);
    }
  }
}
