package io.rulemaker.transport.kafka;

import io.rulemaker.transport.FreePorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Settings of a {@link LocalBroker}.
 *
 * @param address where clients reach the broker, {@code host:port}; the properties contain it, too
 * @param properties of the server
 * @param format further arguments of the command that formats its storage, such as {@code
 *     --add-scram}
 */
public record BrokerSettings(String address, Map<String, String> properties, List<String> format) {
  private static final String LOOPBACK = "127.0.0.1";

  public BrokerSettings {
    properties = Map.copyOf(properties);
    format = List.copyOf(format);
  }

  /** Returns settings for a single broker, which keeps one copy of everything. */
  static BrokerSettings alone(String host, int port, int controllerPort) {
    String voters = "1@" + host + ":" + controllerPort;
    return of(1, 1, voters, host + ":" + port, host + ":" + controllerPort);
  }

  /** Returns settings for a single broker on free ports of this host. */
  public static BrokerSettings alone() throws IOException {
    int[] ports = FreePorts.some(2);
    return alone(LOOPBACK, ports[0], ports[1]);
  }

  /** Returns settings for brokers that replicate their topics, on free ports of this host. */
  public static List<BrokerSettings> together(int count) throws IOException {
    return together(count, LOOPBACK, FreePorts.some(2 * count));
  }

  /**
   * Returns settings for brokers that replicate each other's topics; each is a controller, too.
   *
   * @param ports two for each broker
   */
  public static List<BrokerSettings> together(int count, String host, int[] ports) {
    String voters =
        IntStream.range(0, count)
            .mapToObj(i -> (i + 1) + "@" + host + ":" + ports[count + i])
            .collect(Collectors.joining(","));
    List<BrokerSettings> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String address = host + ":" + ports[i];
      all.add(of(i + 1, count, voters, address, host + ":" + ports[count + i]));
    }
    return all;
  }

  private static BrokerSettings of(
      int id, int count, String voters, String address, String controller) {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("process.roles", "broker,controller");
    properties.put("node.id", String.valueOf(id));
    properties.put("controller.quorum.voters", voters);
    properties.put("listeners", "PLAINTEXT://" + address + ",CONTROLLER://" + controller);
    properties.put("advertised.listeners", "PLAINTEXT://" + address);
    properties.put("controller.listener.names", "CONTROLLER");
    // Use a short session timeout: a killed broker cannot rejoin until its previous session has
    // expired.
    properties.put("broker.session.timeout.ms", "2000");
    properties.put("broker.heartbeat.interval.ms", "500");
    properties.put("offsets.topic.replication.factor", String.valueOf(count));
    properties.put("transaction.state.log.replication.factor", String.valueOf(count));
    properties.put("transaction.state.log.min.isr", String.valueOf(count / 2 + 1));
    properties.put("transaction.state.log.num.partitions", "1");
    return new BrokerSettings(address, properties, List.of());
  }

  /** Returns a copy of these settings with the given properties added or overridden. */
  public BrokerSettings with(Map<String, String> further) {
    Map<String, String> all = new LinkedHashMap<>(properties);
    all.putAll(further);
    return new BrokerSettings(address, all, format);
  }
}
