package io.rulemaker.scheduler.config;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.observe.QuorumPosture;
import io.rulemaker.rules.observe.QuorumSetting;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads the cluster options, and derives settings from them (CF-25 to CF-28). */
public final class OptionsReader {

  private final Cluster cluster;
  private final Element section;
  private final Map<String, String> texts = new LinkedHashMap<>();

  OptionsReader(Cluster cluster) {
    this.cluster = cluster;
    this.section = cluster.document.section("crm_config");
  }

  void read() {
    ClusterProperties.merge(cluster, texts);
    cluster.configure(
        new Options(Collections.unmodifiableMap(texts), this::problem),
        isUnfencingInUse(cluster.document));
    readQuorumPolicy();
  }

  /**
   * Sets the effective no-quorum policy, which the rules derive from the requested policy and the
   * cluster's state.
   *
   * @param policy the requested {@code no-quorum-policy}, in lower case
   * @param thirdNode see {@link QuorumSetting#thirdNode}
   */
  public static void applyQuorumPolicy(Cluster cluster, String policy, boolean thirdNode) {
    boolean everQuorate = Integers.parse(cluster.cib.get("no-quorum-panic"), 0) != 0;
    QuorumPosture posture =
        cluster.policies.answer(
            Phase.OBSERVE,
            new QuorumSetting(
                policy, cluster.quorate, cluster.options().fencingEnabled, everQuorate, thirdNode),
            QuorumPosture.class);
    cluster.noQuorumPolicy(QuorumPolicy.valueOf(posture.policy().toUpperCase(Locale.ROOT)));
  }

  private void readQuorumPolicy() {
    String policy = cluster.options().noQuorumPolicy;
    // The CIBs of other clusters are evaluated as specified (CF-26).
    boolean thirdNode =
        cluster.options().isRulemakerCluster()
            && IgnoredQuorum.hasThirdNode(cluster.cib, List.of(), texts.containsKey("witness"));
    boolean keeps =
        new BrokerOutagePolicy(texts)
            .keepsFencedResources(cluster.options().fencingEnabled, cluster.unfencingInUse());
    applyQuorumPolicy(cluster, keeps ? "freeze" : policy, thirdNode);
    if (keeps) {
      cluster.freezeOnlyFencedResources();
    }
    if (!cluster.options().fencingEnabled && (policy.equals("fence") || policy.equals("suicide"))) {
      cluster.error(
          Code.REQUIRES_FENCING,
          section,
          "no-quorum-policy '" + policy + "' requires fencing; using stop",
          "enable fencing or choose another policy",
          "no-quorum-policy",
          policy);
    }
  }

  /**
   * Returns whether a resource or the resource defaults set {@code requires} or {@code provides} to
   * {@code unfencing}. Rules on the attribute sets are not evaluated (CF-28).
   */
  public static boolean isUnfencingInUse(CibDocument document) {
    Element resources = document.configuration("resources");
    Element defaults = document.section("rsc_defaults");
    return (resources != null && mentionsUnfencing(resources, true))
        || (defaults != null && mentionsUnfencing(defaults, false));
  }

  private static boolean mentionsUnfencing(Element element, boolean deep) {
    for (Element child : element.children()) {
      if (child.is("meta_attributes")) {
        for (Element pair : child.children("nvpair")) {
          String name = pair.get("name");
          if (("requires".equals(name) || "provides".equals(name))
              && "unfencing".equals(pair.get("value"))) {
            return true;
          }
        }
      } else if (deep && mentionsUnfencing(child, true)) {
        return true;
      }
    }
    return false;
  }

  private void problem(String name, String remedy) {
    String message =
        "option " + name + " '" + texts.get(name) + "' is invalid; the default applies";
    cluster.error(Code.INVALID_PROPERTY, section, message, remedy, name, texts.get(name));
  }
}
