package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfig.ConfigException;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.transport.jgroups.Addresses;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The validated settings with which this host would create a cluster.
 *
 * @param yaml the content of the future node.yaml
 */
record NewCluster(String yaml, NodeConfig config) {

  /** Validates the settings. Line numbers in node.yaml mean nothing to the user yet. */
  static NewCluster of(
      Path file, String name, String node, MemberList members, Path data, Bus bus) {
    Map<String, String> addresses = new TreeMap<>();
    members.addresses().forEach((member, links) -> addresses.put(member, String.join(",", links)));
    String yaml = ClusterFiles.nodeYaml(node, name, addresses, data.toAbsolutePath(), bus);
    try {
      return new NewCluster(yaml, NodeConfigReader.parse(file, yaml));
    } catch (ConfigException e) {
      String problem = e.getMessage().replaceFirst(Pattern.quote(file + ":") + "\\d+: ", "");
      throw INVALID_ARGUMENT.exception(e, "Cannot create the cluster: %s.", problem);
    }
  }

  /** Returns why the members could not connect at their addresses; empty if they can. */
  Optional<String> whyUnconnectable() {
    try {
      Addresses.own(config.node(), config.addresses(), config.members());
      Addresses.requireOneFamilyPerLink(config.members());
      return Optional.empty();
    } catch (LinkException e) {
      return Optional.of(e.getMessage());
    }
  }

  /**
   * Writes node.yaml, the initial configuration and this host's key.
   *
   * @param properties additional cluster properties
   * @param secret whether node.yaml contains passwords
   */
  void create(ClusterCommand cluster, Map<String, String> properties, boolean secret)
      throws CommandFailure {
    ClusterFiles.write(cluster.file(), yaml, secret);
    Iterable<String> names = new TreeMap<>(config.members()).keySet();
    cluster.begin(config.data(), ClusterFiles.initialDocument(config.cluster(), names, properties));
  }
}
