package io.rulemaker.harness.lab;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The specification of a lab.
 *
 * @param name the lab name, unique on this machine
 * @param hosts the hosts, ordered by number; all in one /24 network
 * @param diskMegabytes the disk space available to each host
 * @param program the command and leading arguments that start Rulemaker on a host
 * @param owner the PID of the owning process, after whose exit the lab counts as abandoned; 0 if
 *     the lab persists until it is removed
 * @param links the number of networks to which each host is connected; the client is connected only
 *     to the first network
 * @param guestImage the root image ({@link GuestImage}) if each host runs its own kernel; null if
 *     hosts are namespaces of this machine's kernel
 * @param root the directory ({@link DebianRoot}) whose files the hosts see if they are namespaces;
 *     null if they see the files of this machine
 */
public record LabPlan(
    String name,
    List<LabHost> hosts,
    int diskMegabytes,
    List<String> program,
    long owner,
    int links,
    @JsonInclude(JsonInclude.Include.NON_NULL) String guestImage,
    @JsonInclude(JsonInclude.Include.NON_NULL) String root) {
  public static final String DEFAULT_NAME = "lab";

  private static final String NETWORK = "10.77.0.";
  private static final int MAX_HOSTS = 32;
  private static final int CLIENT_NUMBER = 254;
  private static final int FIRST_EXECUTOR = 211;
  private static final int MAX_LINKS = 4;

  /**
   * Returns the plan of a single-network lab that is owned by this process. The lab name is the
   * prefix followed by the PID.
   */
  public static LabPlan temporary(
      String prefix, List<LabHost> hosts, int diskMegabytes, List<String> program) {
    long pid = ProcessHandle.current().pid();
    return new LabPlan(prefix + pid, hosts, diskMegabytes, program, pid, 1, null, null);
  }

  public LabPlan {
    hosts = List.copyOf(hosts);
    program = List.copyOf(program);
    // Disallow '-': it separates the lab name from the host name in namespace names.
    if (!name.matches("[a-z0-9]{1,30}")) {
      throw new IllegalArgumentException(
          "invalid lab name '" + name + "': use lower-case letters and digits");
    }
    if (hosts.isEmpty() || hosts.size() > MAX_HOSTS) {
      throw new IllegalArgumentException("a lab must have 1 to " + MAX_HOSTS + " hosts");
    }
    if (hosts.stream().allMatch(LabHost::executor)) {
      throw new IllegalArgumentException(
          "a lab must have at least one host that is not an executor");
    }
    if (links < 1 || links > MAX_LINKS) {
      throw new IllegalArgumentException("a lab must have 1 to " + MAX_LINKS + " networks");
    }
    if (hosts.stream().map(LabHost::name).distinct().count() < hosts.size()
        || hosts.stream().map(LabHost::address).distinct().count() < hosts.size()) {
      throw new IllegalArgumentException("two hosts have the same name or address");
    }
    if (hosts.stream().map(LabHost::network).distinct().count() > 1) {
      throw new IllegalArgumentException("all hosts must be in the same /24 network");
    }
  }

  /** Returns the same plan with hosts that boot their own kernel from a root image. */
  public LabPlan withGuests(Path image) {
    return new LabPlan(name, hosts, diskMegabytes, program, owner, links, image.toString(), null);
  }

  /** Returns the same plan with hosts that see another root directory than this machine's. */
  public LabPlan withRoot(Path directory) {
    return new LabPlan(
        name, hosts, diskMegabytes, program, owner, links, null, directory.toString());
  }

  /** Returns whether each host runs its own kernel. */
  public boolean hasGuests() {
    return guestImage != null;
  }

  /** Returns hosts {@code node1} to {@code nodeN}. */
  public static List<LabHost> numbered(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(n -> new LabHost("node" + n, NETWORK + n))
        .toList();
  }

  /** Returns executors {@code x1} to {@code xN} in the same network as the given hosts. */
  public static List<LabHost> executors(int count, List<LabHost> beside) {
    String network = beside.get(0).network();
    return IntStream.range(0, count)
        .mapToObj(n -> new LabHost("x" + (n + 1), network + (FIRST_EXECUTOR + n), true))
        .toList();
  }

  /** Returns the hosts that are voting members. */
  public List<LabHost> members() {
    return hosts.stream().filter(host -> !host.executor()).toList();
  }

  /** Returns the hosts that are non-voting executors. */
  public List<LabHost> executors() {
    return hosts.stream().filter(LabHost::executor).toList();
  }

  public String clientAddress() {
    return address(CLIENT_NUMBER);
  }

  /** Returns the address with the given last octet in the hosts' network. */
  public String address(int number) {
    return hosts.get(0).network() + number;
  }

  public LabHost host(String hostName) throws LabException {
    int index = hostNames().indexOf(hostName);
    if (index < 0) {
      throw LabException.objectNotFound(
          "host '%s' not found in lab '%s'; its hosts are %s"
              .formatted(hostName, name, String.join(", ", hostNames())));
    }
    return hosts.get(index);
  }

  public List<String> hostNames() {
    return hosts.stream().map(LabHost::name).toList();
  }

  /** Returns the names of all hosts except the given one. */
  public List<String> hostsExcept(String excluded) {
    return hostNames().stream().filter(host -> !host.equals(excluded)).toList();
  }

  /** Returns the network namespace of a host, the {@code client} or the {@code switch}. */
  public String namespace(String of) {
    return "rmlab-" + name + "-" + of;
  }

  /**
   * Returns the address of a host on the given link, numbered from 0. Link 0 has the host's primary
   * address.
   */
  public String address(LabHost host, int link) {
    return link == 0 ? host.address() : "172.29." + link + "." + host.number();
  }

  /** Returns the name of a host's network interface for the given link. */
  static String device(int link) {
    return "eth" + link;
  }

  /** Returns the name of the bridge for the given link. */
  static String bridge(int link) {
    return link == 0 ? "switch" : "switch" + link;
  }

  /** Returns the name of the switch port to which a host is connected on the given link. */
  String port(LabHost host, int link) {
    return "port" + host.number() + (link == 0 ? "" : "-" + link);
  }
}
