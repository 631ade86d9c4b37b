package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The container, network and storage settings of a {@code <bundle>} (BR-1 to BR-4, BR-6). */
final class BundleSpec {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

  /**
   * The maximum number of replicas. Each container's definition lists all replicas, so memory use
   * grows quadratically. A larger configured value is assumed to be a mistake.
   */
  static final int MAX_REPLICAS = 1000;

  static final String DEFAULT_PORT = "3121";
  private static final String LOG_TARGET = "/var/log";
  private static final String KEY_FILE = "/etc/pacemaker/authkey";
  private static final String LOG_ROOT = "/var/log/pacemaker/bundles";

  /**
   * A storage mount.
   *
   * @param perReplica whether the source is a directory with one subdirectory per replica
   */
  record Mount(String source, String target, String options, boolean perReplica) {}

  record Port(String source, String target) {}

  /** The container runtime: {@code docker} or {@code podman}. */
  String technology;

  String image;
  String network;
  String options;
  String runCommand;
  int promotedMax;
  int replicas;
  int replicasPerHost;
  boolean unique;
  String firstAddress;
  String hostInterface;
  String netmask;
  String controlPort;
  boolean addHost;
  Element primitive;
  final List<Mount> mounts = new ArrayList<>();
  final List<Port> ports = new ArrayList<>();

  private final Cluster cluster;
  private final Element definition;

  private BundleSpec(Cluster cluster, Element definition) {
    this.cluster = cluster;
    this.definition = definition;
  }

  /** Reads a bundle definition. Returns null if it is invalid. */
  static BundleSpec read(Cluster cluster, Element definition) {
    BundleSpec spec = new BundleSpec(cluster, definition);
    return spec.readContainer() && spec.readNetwork() ? spec.readStorage() : null;
  }

  /** Returns the port on which the connection reaches the bundle node. */
  String port() {
    return controlPort == null ? DEFAULT_PORT : controlPort;
  }

  private boolean readContainer() {
    Element container = definition.child("docker");
    if (container == null) {
      container = definition.child("podman");
    }
    if (container == null) {
      return problem(
          Code.MISSING_SETTING,
          "the bundle is ignored because it has no container runtime",
          "add a docker or podman element");
    }
    technology = container.name();
    image = container.get("image");
    if (image == null) {
      problem(Code.MISSING_SETTING, "the container image is missing", "set the image attribute");
    }
    network = container.get("network");
    options = container.get("options");
    runCommand = container.get("run-command");
    promotedMax = Integers.count(container.get("promoted-max"), 0);
    replicas = readPositiveInt(container, "replicas", promotedMax > 0 ? promotedMax : 1);
    replicasPerHost = readPositiveInt(container, "replicas-per-host", 1);
    unique = replicasPerHost != 1;
    if (replicas > MAX_REPLICAS) {
      int useful = (int) Math.min(MAX_REPLICAS, (long) cluster.nodes.size() * replicasPerHost);
      problem(
          Code.LIMIT_EXCEEDED,
          "replicas '" + replicas + "' exceeds the limit; using '" + Math.max(1, useful) + "'",
          "use at most " + MAX_REPLICAS);
      replicas = Math.max(1, useful);
    }
    return true;
  }

  private int readPositiveInt(Element container, String name, int absent) {
    String text = container.get(name);
    if (text != null && Integers.parse(text).orElse(0) < 1) {
      problem(
          Code.INVALID_VALUE,
          "invalid " + name + " '" + text + "'; using 1",
          "use a positive integer");
    }
    return Math.max(1, Integers.count(text, absent));
  }

  private boolean readNetwork() {
    Element xml = definition.child("network");
    primitive = definition.child("primitive");
    addHost = true;
    if (xml != null) {
      firstAddress = xml.get("ip-range-start");
      if (firstAddress != null && !ADDRESS.matcher(firstAddress).matches()) {
        problem(
            Code.INVALID_VALUE,
            "invalid ip-range-start '" + firstAddress + "'; no container will start",
            "specify the first address of a free IP range");
      }
      hostInterface = xml.get("host-interface");
      netmask = xml.get("host-netmask");
      controlPort = xml.get("control-port");
      addHost = Booleans.parse(xml.get("add-host")).orElse(true);
      for (Element mapping : xml.children("port-mapping")) {
        readPort(mapping);
      }
    }
    if (primitive == null) {
      return true;
    }
    if (firstAddress == null && controlPort == null) {
      return problem(
          Code.MISSING_SETTING,
          "the bundle is ignored because it has the primitive '"
              + primitive.id()
              + "' but neither ip-range-start nor control-port",
          "set one of them in the bundle's network element",
          "control-port",
          primitive.id(),
          definition.id());
    }
    if (firstAddress == null && replicasPerHost > 1) {
      problem(
          Code.CONFLICTING_SETTINGS,
          "replicas-per-host '" + replicasPerHost + "' requires ip-range-start; using 1",
          "set ip-range-start in the bundle's network element");
      replicasPerHost = 1;
    }
    return true;
  }

  private void readPort(Element mapping) {
    String source = mapping.get("port", mapping.get("range"));
    String target = mapping.has("port") ? mapping.get("internal-port", source) : source;
    if (source != null && !source.isEmpty()) {
      ports.add(new Port(source, target));
    }
  }

  private BundleSpec readStorage() {
    definition.childrenOf("storage", "storage-mapping").forEach(this::readMount);
    if (primitive != null) {
      mounts.add(new Mount(KEY_FILE, KEY_FILE, null, false));
      if (mounts.stream().noneMatch(mount -> mount.target().equals(LOG_TARGET))) {
        mounts.add(new Mount(LOG_ROOT, LOG_TARGET, null, true));
      }
      ports.add(new Port(port(), port()));
    }
    return this;
  }

  private void readMount(Element mapping) {
    String source = mapping.get("source-dir", mapping.get("source-dir-root"));
    boolean perReplica = !mapping.has("source-dir");
    String target = mapping.get("target-dir");
    if (source == null || target == null) {
      cluster.error(
          Code.MISSING_SETTING,
          mapping,
          "the storage-mapping is ignored because it has no source or target",
          "set target-dir and either source-dir or source-dir-root");
      return;
    }
    mounts.add(new Mount(source, target, mapping.get("options"), perReplica));
  }

  private boolean problem(Code code, String message, String remedy, Object... arguments) {
    cluster.error(code, definition, message, remedy, arguments);
    return false;
  }
}
