package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.common.HostPort;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.yaml.YamlEditor;
import io.rulemaker.node.config.Bus;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;

/**
 * Writes the files of a host that a member has admitted.
 *
 * @param pair the key that the member has enrolled
 */
record JoiningHost(ClusterCommand cluster, InvitedHost invited, KeyPair pair) {

  /**
   * Writes this host's key, and its node.yaml as a copy of the inviting host's.
   *
   * @param addresses the addresses of an executor; null to detect one
   * @param data the data directory; null for that of the inviting host
   */
  void create(List<String> addresses, Path data) throws CommandFailure {
    KeyList enrolled = keyList();
    String theirs = invited.welcome().text(Invitation.NODE_YAML);
    NodeConfig other = NodeConfigReader.parse(cluster.file(), theirs);
    YamlEditor yaml = new YamlEditor(theirs).remove("role").remove("address");
    setIdentity(yaml, other, addresses);
    if (data != null && !data.equals(other.data())) {
      yaml.put("data", data.toString());
    }
    // The properties of a Kafka client may include passwords.
    ClusterFiles.write(cluster.file(), yaml.text(), other.bus() instanceof Bus.Kafka);
    try {
      new HostKeys(cluster.config()).create(pair, enrolled);
    } catch (CommandFailure | AdminException e) {
      cluster.undo();
      throw e;
    }
  }

  /** Writes only the key and the key list, for a host that keeps its node.yaml. */
  void replaceKey(NodeConfig config) {
    new HostKeys(config).create(pair, keyList());
  }

  private KeyList keyList() {
    try {
      return KeyList.parse(invited.welcome().text(KeyFiles.LIST));
    } catch (UnsupportedFormatException | IllegalArgumentException e) {
      throw INVALID_INPUT.exception(
          e, "The inviting host sent an invalid key list: %s", e.getMessage());
    }
  }

  /** Sets the keys of node.yaml that differ from those of the inviting host. */
  private void setIdentity(YamlEditor yaml, NodeConfig other, List<String> addresses) {
    Invitation.Guest guest = invited.welcome().guest();
    yaml.put("node", guest.node());
    if (guest.isMember()) {
      // A host added to a running cluster is not yet listed in node.yaml, so it needs an address.
      if (!other.members().containsKey(guest.node())) {
        yaml.put("address", ClusterFiles.addresses(guest.addresses()));
      }
      return;
    }
    int port = invited.welcome().port();
    List<String> detected =
        port == 0
            ? List.of()
            : List.of(new HostPort(invited.address().getHostAddress(), port).toString());
    yaml.put("role", guest.role().toString())
        .put("address", ClusterFiles.addresses(addresses == null ? detected : addresses));
  }
}
