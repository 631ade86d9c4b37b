package io.rulemaker.tools.membership;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.QuorumStatus;
import io.rulemaker.controller.NodeIndexes;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code corosync-cmapctl}: prints the Corosync configuration keys that have a Rulemaker
 * equivalent.
 */
@CommandLine.Command(description = "Print the members and their states as keys and values.")
public final class CorosyncCmapctl extends CorosyncTool {
  @Option(names = "-g", description = "Match whole keys instead of prefixes.")
  private boolean exact;

  @Option(names = "-q", description = "Print only the values, without their keys.")
  private boolean quiet;

  @Option(names = "-b", description = "Accepted for compatibility; no value is binary.")
  boolean binary;

  @Option(
      names = "-m",
      paramLabel = "MAP",
      description = "Name of the key-value map to read; only icmap is supported.")
  private String map = "icmap";

  @Option(
      names = {"-s", "-d", "-D", "-p", "-C", "-t", "-T"},
      hidden = true)
  private boolean unsupportedFlag;

  @Parameters(
      paramLabel = "KEY",
      description = "Keys or key prefixes to print (default: all keys).")
  private List<String> wanted = List.of("");

  private record Value(String type, Object text) {}

  private final Map<String, Value> keys = new TreeMap<>();

  @Override
  ExitStatus report(MemberView members) {
    if (unsupportedFlag || !map.equals("icmap")) {
      throw unsupported("statistics, tracking and changes", "The settings are in node.yaml.");
    }
    collect(members);
    boolean found = false;
    for (String key : wanted) {
      if (exact && !keys.containsKey(key)) {
        throw ExitStatus.ERROR.exception("Can't get key %s. Error CS_ERR_NOT_EXIST", key);
      }
      List<String> matches =
          exact ? List.of(key) : keys.keySet().stream().filter(k -> k.startsWith(key)).toList();
      matches.forEach(this::print);
      found |= !matches.isEmpty();
    }
    return found ? ExitStatus.OK : ExitStatus.ERROR;
  }

  private void print(String key) {
    Value value = keys.get(key);
    output.line((quiet ? "" : key + " (" + value.type() + ") = ") + value.text());
  }

  private void collect(MemberView members) {
    NodeIndexes indexes = members.indexes();
    if (indexes.cluster() != null) {
      put("totem.cluster_name", "str", indexes.cluster());
    }
    indexes
        .byName()
        .forEach((name, index) -> collect(members, members.named(name), "nodelist.node." + index));
    collectTimeouts(members);
    QuorumStatus quorum = QuorumStatus.of(members.state());
    put("nodelist.local_node_pos", "u32", indexes.byName().get(members.local().name()));
    put("quorum.provider", "str", "corosync_votequorum");
    put("runtime.votequorum.this_node_id", "u32", members.local().id());
    put("runtime.votequorum.two_node", "u8", quorum.twoNode() ? 1 : 0);
    put("runtime.votequorum.quorate", "u8", quorum.quorate() ? 1 : 0);
  }

  private void collect(MemberView members, KnownNode node, String prefix) {
    put(prefix + ".name", "str", node.name());
    put(prefix + ".nodeid", "u32", node.id());
    StringBuilder rings = new StringBuilder();
    List<String> addresses = members.addresses(node);
    for (int link = 0; link < addresses.size(); link++) {
      put(prefix + ".ring" + link + "_addr", "str", addresses.get(link));
      rings.append("r(%d) ip(%s) ".formatted(link, addresses.get(link)));
    }
    String runtime = "runtime.members." + node.id();
    put(runtime + ".ip", "str", rings);
    put(runtime + ".status", "str", members.isConnected(node) ? "joined" : "left");
  }

  /**
   * Divides the tolerated silence as Corosync does by default, where consensus is 1.2 times token.
   * An adopted cluster thus reports the timeouts that it had.
   */
  private void collectTimeouts(MemberView members) {
    ClusterProperties properties = ClusterProperties.of(members.state().cib(), Cibs.nowSeconds());
    long toleratedMs =
        LossDetection.configured(properties::value).orElse(LossDetection.DEFAULT).toleratedMs();
    long tokenMs = Math.round(toleratedMs / 2.2);
    for (String prefix : List.of("totem.", "runtime.config.totem.")) {
      put(prefix + "token", "u32", tokenMs);
      put(prefix + "consensus", "u32", toleratedMs - tokenMs);
    }
  }

  private void put(String key, String type, Object text) {
    keys.put(key, new Value(type, text));
  }
}
