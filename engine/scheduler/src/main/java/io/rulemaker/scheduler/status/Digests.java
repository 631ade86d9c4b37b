package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.DigestText;
import io.rulemaker.scheduler.config.DigestedParameters;
import io.rulemaker.scheduler.config.OperationSettings;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Computes digests of the parameters that an operation would run with now, and compares them with
 * the recorded digests (AC-26, AC-27). There is one instance per scheduler run; results are cached
 * by node and operation.
 */
public final class Digests {
  private static final String MATCHES_NOTHING = "";

  private record Key(Primitive resource, Node node, String task, long intervalMs) {}

  /**
   * The digests of an operation's current parameters.
   *
   * @param all the digest of all parameters
   * @param restart the digest of the parameters that require a restart; null if the entry records
   *     none
   * @param secure the digest without private parameters; null if the entry records none
   * @param ownParameters whether the operation has parameters of its own
   */
  private record Current(String all, String restart, String secure, boolean ownParameters) {}

  /**
   * The result of comparing a recorded operation with its current definition.
   *
   * @param privateOnly whether all non-private parameters match
   * @param restartDiffers whether a parameter that requires a restart differs
   * @param recorded whether the entry has a digest
   * @param differs whether any parameter differs
   * @param ownParameters whether the operation has parameters of its own
   */
  record Comparison(
      boolean privateOnly,
      boolean restartDiffers,
      boolean recorded,
      boolean differs,
      boolean ownParameters) {}

  private final Cluster cluster;
  private final Map<Key, Current> known = new HashMap<>();

  private Digests(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the digest cache of the current scheduler run. */
  public static Digests of(Cluster cluster) {
    return cluster.part(Digests.class, Digests::new);
  }

  /** Replaces the digests in the CIB with those of the current parameters, as after a restart. */
  public void rewrite() {
    for (Element state : cluster.cib.childrenOf("status", "node_state")) {
      Node node = cluster.nodes.named(state.get("uname", ""));
      for (Element xml : state.descendants("lrm_rsc_op")) {
        String id = xml.parent().id();
        Resource resource = cluster.resource(cluster.resource(id) == null ? id + ":0" : id);
        OperationEntry entry = OperationEntry.parse(xml);
        xml.set("op-restart-digest", xml.has("op-force-restart") ? "" : null)
            .set("op-secure-digest", null);
        if (node != null && entry != null && resource instanceof Primitive primitive) {
          Current current = compute(primitive, node, entry);
          xml.set("op-digest", current.all).set("op-restart-digest", current.restart);
        }
      }
    }
  }

  /** Returns whether the parameters of a recorded operation are known to have changed (ST-44). */
  boolean parametersChanged(Primitive resource, Node node, OperationEntry entry) {
    Comparison comparison = compare(resource, node, entry);
    return comparison.restartDiffers || (comparison.recorded && comparison.differs);
  }

  Comparison compare(Primitive resource, Node node, OperationEntry entry) {
    Current current =
        known.computeIfAbsent(
            new Key(resource, node, entry.operation(), entry.intervalMs()),
            key -> compute(resource, node, entry));
    String all = entry.xml().get("op-digest");
    String restart = recordedRestartDigest(resource, entry);
    String secure = entry.xml().get("op-secure-digest");
    boolean restartDiffers =
        restart != null && current.restart != null && !restart.equals(current.restart);
    return new Comparison(
        secure != null && secure.equals(current.secure),
        restartDiffers,
        all != null,
        !current.all.equals(all),
        current.ownParameters);
  }

  /**
   * Returns the restart digest of an entry, or null if it has none. For an expired failure, returns
   * a digest that never matches, so that the operation is reissued (ST-47).
   *
   * <p>The result is compared only if a current restart digest was computed. That depends on the
   * first entry compared for the same node and operation, because current digests are cached.
   */
  private static String recordedRestartDigest(Primitive resource, OperationEntry entry) {
    if (entry.xml().has("op-digest") && resource.seen.expiredResults.contains(entry.xml())) {
      return MATCHES_NOTHING;
    }
    return entry.xml().get("op-restart-digest");
  }

  private Current compute(Primitive resource, Node node, OperationEntry entry) {
    SortedMap<String, String> content = DigestedParameters.of(cluster, resource, node);
    SortedMap<String, String> resourceOnly = new TreeMap<>(content);
    OperationDefinition definition =
        OperationSettings.find(resource, entry.operation(), entry.intervalMs(), false);
    Map<String, String> own = OperationSettings.parameters(cluster, definition, node);
    own.forEach(content::putIfAbsent);
    content.keySet().removeIf(DigestedParameters::isExcludedFromDigest);
    if (entry.recurring()) {
      Map<String, String> meta =
          OperationSettings.meta(
              cluster, resource, definition, entry.operation(), entry.intervalMs());
      content.put("CRM_meta_timeout", meta.get("timeout"));
    }
    return new Current(
        DigestText.digest(content),
        recordedRestartDigest(resource, entry) == null ? null : restartDigest(entry, content),
        entry.xml().has("op-secure-digest")
            ? nonSecretDigest(resource, entry, content, resourceOnly)
            : null,
        !own.isEmpty());
  }

  private static String restartDigest(OperationEntry entry, SortedMap<String, String> content) {
    String listed = entry.xml().get("op-force-restart");
    SortedMap<String, String> restricted = new TreeMap<>(content);
    if (listed != null) {
      restricted.keySet().retainAll(names(listed));
    }
    return DigestText.digest(restricted);
  }

  private String nonSecretDigest(
      Primitive resource,
      OperationEntry entry,
      SortedMap<String, String> content,
      SortedMap<String, String> resourceOnly) {
    String version = entry.xml().get("crm_feature_set", cluster.cib.get("crm_feature_set"));
    boolean old = DigestedParameters.usesOldSecureDigest(version);
    SortedMap<String, String> secure = new TreeMap<>(old ? resourceOnly : content);
    secure.keySet().removeAll(names(entry.xml().get("op-secure-params", "")));
    if (old && resource.config.fenceDevice()) {
      DigestedParameters.removeFencerParameters(secure);
    }
    return DigestText.digest(secure);
  }

  private static Set<String> names(String list) {
    return new HashSet<>(Arrays.asList(list.strip().split("\\s+")));
  }
}
