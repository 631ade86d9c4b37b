package io.rulemaker.node.config;

import io.rulemaker.common.HostPort;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.node.https.HttpsSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configuration of a node service.
 *
 * @param node the name of this node: a member, an executor, or a node that is waiting to be added
 * @param members the addresses by member name, one {@code host:port} per link; empty lists if the
 *     bus needs no addresses
 * @param key the file containing this node's private key
 * @param data the directory for persistent data
 * @param socket the socket for local clients
 * @param socketGroup the group that may use the socket besides root; null for root's own group
 * @param http the HTTPS server settings; null if the server is disabled
 * @param decisionTimeoutMs how long a decision may take before it is aborted
 * @param policies the files and directories of custom policies
 * @param watchdog the device that resets this machine if the service hangs; null if the file names
 *     none
 * @param watchdogTimeoutMs the timeout to set on the device, in ms; 0 to keep the driver's default
 * @param logLevel {@code error}, {@code warn}, {@code info} or {@code debug}
 */
public record NodeConfig(
    String node,
    NodeRole role,
    String cluster,
    Map<String, List<String>> members,
    Path key,
    Path data,
    Path socket,
    String socketGroup,
    QuorumCounter.Settings quorum,
    Bus bus,
    HttpsSettings http,
    long decisionTimeoutMs,
    List<Path> policies,
    Path watchdog,
    long watchdogTimeoutMs,
    String logLevel) {

  /** The default path of node.yaml. */
  public static final Path FILE = Path.of("/etc/rulemaker/node.yaml");

  public static final Path DATA = Path.of("/var/lib/rulemaker");

  public NodeConfig {
    members = Map.copyOf(members);
    policies = List.copyOf(policies);
  }

  /** Returns a copy with the member list from the CIB. */
  public NodeConfig withMembers(Members current) {
    return new NodeConfig(
        node,
        role,
        cluster,
        current.addresses(),
        key,
        data,
        socket,
        socketGroup,
        quorum,
        bus,
        http,
        decisionTimeoutMs,
        policies,
        watchdog,
        watchdogTimeoutMs,
        logLevel);
  }

  /** Returns a path for runtime state, next to the socket. Files there do not survive a reboot. */
  public Path runtimePath(String name) {
    return socket.resolveSibling(socket.getFileName() + "." + name);
  }

  public Path agentLogs() {
    return data.resolve("agents");
  }

  /** Returns the addresses of this node, {@code host:port} for each link. */
  public List<String> addresses() {
    return members.getOrDefault(node, role.addresses());
  }

  /** Returns the port on which this node listens for other nodes, or 0 if it has no address. */
  public int port() {
    return addresses().isEmpty() ? 0 : HostPort.parse(addresses().get(0)).port();
  }

  /** Returns the number of links between members; 0 if the bus needs no member addresses. */
  public int links() {
    return members.values().stream().mapToInt(List::size).min().orElse(0);
  }

  /** Returns the IP addresses of all member hosts whose names can be resolved. */
  public Set<InetAddress> hosts() {
    return members.values().stream()
        .flatMap(List::stream)
        .map(address -> HostPort.parse(address).resolve().getAddress())
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }

  /** Returns the names and addresses for which this host's HTTPS certificate should be valid. */
  public Set<String> certificateNames() {
    Set<String> names = new LinkedHashSet<>(List.of(node));
    try {
      names.add(InetAddress.getLocalHost().getHostName());
      names.add(InetAddress.getLocalHost().getCanonicalHostName());
    } catch (UnknownHostException e) {
      // Clients cannot connect by a name that does not resolve.
    }
    Stream.concat(addresses().stream(), http.listen().stream())
        .map(address -> HostPort.parse(address).host())
        .filter(host -> !host.equals("0.0.0.0") && !host.equals("::"))
        .forEach(names::add);
    names.addAll(List.of("localhost", "127.0.0.1"));
    return names;
  }

  /** Thrown if node.yaml is invalid. The one-line message includes the file name and line. */
  public static final class ConfigException extends CommandFailure {
    private static final long serialVersionUID = 1L;

    public ConfigException(String message, Throwable cause) {
      super(ExitCodes.BAD_CONFIGURATION, message, cause);
    }
  }
}
