package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds the container resource definitions of a bundle (BR-8). Recorded digests depend on every
 * byte of the parameters, including paths and whitespace.
 */
final class BundleContainer {
  private static final String REMOTE_DAEMON = "/usr/sbin/pacemaker-remoted";

  private final String bundle;
  private final BundleSpec spec;
  private final List<String> addresses;
  private final String hosts;

  /**
   * Creates a builder for one bundle. {@code addresses} has one entry per replica, which is null if
   * the replica has no address.
   */
  BundleContainer(String bundle, BundleSpec spec, List<String> addresses) {
    this.bundle = bundle;
    this.spec = spec;
    this.addresses = addresses;
    this.hosts = hosts();
  }

  private String name(int replica) {
    return bundle + "-" + replica;
  }

  /** Returns the container options that add a hosts entry for each replica. */
  private String hosts() {
    StringBuilder entries = new StringBuilder();
    for (int i = 0; i < addresses.size(); i++) {
      String address = addresses.get(i);
      if (address != null) {
        entries.append(
            spec.addHost
                ? " --add-host=" + name(i) + ":" + address
                : " --hosts-entry=" + address + "=" + name(i));
      }
    }
    return entries.toString();
  }

  Element toXml(int replica) {
    String id = ImplicitDefinitions.xmlId(bundle + "-" + spec.technology + "-" + replica);
    boolean inner = spec.primitive != null;
    String command = spec.runCommand == null && inner ? REMOTE_DAEMON : spec.runCommand;
    return ImplicitDefinitions.monitored(
        id,
        spec.technology,
        new ImplicitDefinitions.Block("instance_attributes", id + "-attributes")
            .add("image", spec.image)
            .add("allow_pull", "true")
            .add("force_kill", "false")
            .add("reuse", "false")
            .add("run_opts", runOptions(replica))
            .add("mount_points", mountPoints(replica))
            .add("run_cmd", command)
            .add("monitor_cmd", "/bin/true"));
  }

  /** Returns the source directories of a replica's per-replica mounts, separated by commas. */
  private String mountPoints(int replica) {
    return spec.mounts.stream()
        .filter(BundleSpec.Mount::perReplica)
        .map(mount -> source(mount, replica))
        .collect(Collectors.joining(","));
  }

  private String source(BundleSpec.Mount mount, int replica) {
    return mount.perReplica() ? mount.source() + "/" + name(replica) : mount.source();
  }

  private String runOptions(int replica) {
    String address = addresses.get(replica);
    StringBuilder options = new StringBuilder();
    if (spec.technology.equals("docker")) {
      options.append(" --restart=no");
    }
    if (spec.firstAddress != null) {
      options.append(" -h ").append(name(replica));
    }
    options.append(" -e PCMK_stderr=1");
    if (spec.network != null) {
      options.append(" --net=").append(spec.network);
    }
    options.append(" -e PCMK_remote_port=").append(spec.port());
    for (BundleSpec.Mount mount : spec.mounts) {
      options.append(" -v ").append(source(mount, replica)).append(':').append(mount.target());
      if (mount.options() != null) {
        options.append(':').append(mount.options());
      }
    }
    for (BundleSpec.Port port : spec.ports) {
      if (address != null || !"host".equals(spec.network)) {
        options.append(" -p ").append(address == null ? "" : address + ":");
        options.append(port.source()).append(':').append(port.target());
      }
    }
    if (spec.options != null) {
      options.append(' ').append(spec.options);
    }
    return options.append(' ').append(hosts).toString();
  }
}
