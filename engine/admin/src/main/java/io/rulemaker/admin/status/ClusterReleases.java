package io.rulemaker.admin.status;

import io.rulemaker.common.release.HostReleases;
import io.rulemaker.common.release.WitnessReleases;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The releases that the nodes have reported for themselves and for the witness. */
public record ClusterReleases(Map<String, HostReleases> nodes, Optional<WitnessReleases> witness) {
  /** The private node attribute with a node's own releases. */
  public static final String ATTRIBUTE = "rulemaker-releases";

  /** The private node attribute with the releases of the witness, as a member knows them. */
  public static final String WITNESS_ATTRIBUTE = "rulemaker-witness-releases";

  public static ClusterReleases of(Reply.State state) {
    Map<String, HostReleases> nodes = new TreeMap<>();
    NodeState.privateValues(state.cib(), ATTRIBUTE)
        .forEach((node, text) -> HostReleases.parse(text).ifPresent(each -> nodes.put(node, each)));
    String witness =
        NodeState.privateValues(state.cib(), WITNESS_ATTRIBUTE)
            .get(state.leader() == null ? state.node() : state.leader());
    return new ClusterReleases(nodes, Optional.ofNullable(witness).flatMap(WitnessReleases::parse));
  }

  /** Returns the releases of the nodes, followed by those of the witness. */
  public Map<String, HostReleases> all() {
    Map<String, HostReleases> all = new LinkedHashMap<>(nodes);
    witness.ifPresent(each -> all.put(PeerLink.WITNESS, each.releases()));
    return all;
  }

  /** Returns one line for each combination of releases, with the hosts that have it. */
  public List<String> lines() {
    Map<HostReleases, List<String>> hosts = new LinkedHashMap<>();
    all()
        .forEach(
            (host, releases) ->
                hosts.computeIfAbsent(releases, any -> new ArrayList<>()).add(host));
    return hosts.entrySet().stream()
        .map(each -> each.getKey().describe() + " (" + Upgrade.names(each.getValue()) + ")")
        .toList();
  }
}
