package io.rulemaker.scheduler.policy;

import io.rulemaker.cib.value.PercentEncoding;
import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.PromotionVeto;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.ResourceNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Records the bans that each policy file concludes, and applies them while the file is disabled. A
 * ban is a {@link NodeBan}, a {@link PromotionVeto} or a {@link LocationScore} of -INFINITY.
 *
 * <p>The bans of a file are stored as groups that are separated by spaces. A group has the form
 * {@code KIND:RESOURCE,...:NODE,...}. Names are escaped, and an empty name means all nodes.
 */
public final class RetainedBans {
  private static final String RUN = "run";
  private static final String PROMOTE = "promote";

  /** The banned nodes, by kind and resource. */
  private final Map<String, Map<String, Set<String>>> nodes = new TreeMap<>();

  private RetainedBans() {}

  /** Returns the encoded bans of a decision by policy file, omitting files without bans. */
  static Map<String, String> of(Cluster cluster, UserPolicies user) {
    Map<String, RetainedBans> byFile = new HashMap<>();
    user.sources().forEach(source -> byFile.put(source.file(), new RetainedBans()));
    for (var conclusions : List.of(cluster.placeConclusions, cluster.userConclusions)) {
      conclusions.each(
          (conclusion, rule) -> {
            if (byFile.containsKey(rule.policy())) {
              byFile.get(rule.policy()).record(conclusion);
            }
          });
    }
    Map<String, String> encoded = new HashMap<>();
    byFile.forEach((file, bans) -> encoded.put(file, bans.encode()));
    encoded.values().removeIf(String::isEmpty);
    return encoded;
  }

  private void record(Object conclusion) {
    if (conclusion instanceof NodeBan ban) {
      record(RUN, ban.resource(), ban.node());
    } else if (conclusion instanceof PromotionVeto veto) {
      record(PROMOTE, veto.resource(), "");
    } else if (conclusion instanceof LocationScore location
        && location.role() != RoleFilter.STOPPED) {
      String kind = location.role() == RoleFilter.PROMOTED ? PROMOTE : RUN;
      location.scores().entrySet().stream()
          .filter(score -> score.getValue() <= -Score.INFINITY)
          .forEach(score -> record(kind, location.resource(), score.getKey()));
    }
  }

  private void record(String kind, String resource, String node) {
    nodes
        .computeIfAbsent(kind, any -> new TreeMap<>())
        .computeIfAbsent(resource, any -> new TreeSet<>())
        .add(node);
  }

  private String encode() {
    List<String> groups = new ArrayList<>();
    for (String kind : nodes.keySet()) {
      Map<String, List<String>> resources = new TreeMap<>();
      nodes
          .get(kind)
          .forEach(
              (resource, banned) ->
                  resources.computeIfAbsent(join(banned), any -> new ArrayList<>()).add(resource));
      resources.forEach((banned, ids) -> groups.add(kind + ":" + join(ids) + ":" + banned));
    }
    return String.join(" ", groups);
  }

  private static String join(Collection<String> names) {
    return names.stream()
        .map(name -> PercentEncoding.encode(name, " ,:"))
        .collect(Collectors.joining(","));
  }

  /**
   * Returns the disabled files whose retained bans apply to a scheduler run. A file is omitted if
   * this run evaluates it, or if it has been removed from the configuration. A preview of a change
   * that fixes or removes the file then does not show its old bans.
   */
  public static List<DisabledPolicy> inEffect(Cluster cluster) {
    return PolicyRecord.of(cluster.cib).disabled().stream()
        .filter(policy -> policy.local() || has(ConfiguredPolicies.of(cluster.cib), policy))
        .filter(policy -> !has(cluster.policies.sources(), policy))
        .toList();
  }

  /** Adds the last bans of the disabled files to the conclusions of the custom policies. */
  static void apply(Cluster cluster) {
    for (DisabledPolicy policy : inEffect(cluster)) {
      Derivation rule = new Derivation(policy.file(), "last bans of a disabled policy");
      String bans = PolicyRecord.of(cluster.cib).report().bans().getOrDefault(policy.file(), "");
      for (String group : bans.split(" ")) {
        apply(cluster, group.split(":", -1), rule);
      }
    }
  }

  private static boolean has(List<PolicySource> sources, DisabledPolicy policy) {
    return sources.stream().anyMatch(source -> source.file().equals(policy.file()));
  }

  /** Adds a group of bans, except those whose resource or node has been deleted. */
  private static void apply(Cluster cluster, String[] group, Derivation rule) {
    if (group.length != 3) {
      return;
    }
    List<String> banned = split(group[2]);
    for (String resource : split(group[1])) {
      if (ResourceNames.resolve(cluster, resource).isEmpty()) {
        continue;
      }
      for (String node : banned) {
        if (node.isEmpty() || cluster.nodes.named(node) != null) {
          cluster.userConclusions.add(ban(group[0], resource, node), rule);
        }
      }
    }
  }

  private static List<String> split(String names) {
    return Arrays.stream(names.split(",", -1)).map(PercentEncoding::decode).toList();
  }

  private static Object ban(String kind, String resource, String node) {
    if (!kind.equals(PROMOTE)) {
      return new NodeBan(resource, node, "");
    }
    return node.isEmpty()
        ? new PromotionVeto(resource, "")
        : new LocationScore(resource, node, -Score.INFINITY, RoleFilter.PROMOTED, "");
  }
}
