package io.rulemaker.controller.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.DigestText;
import io.rulemaker.controller.port.AgentParameterTraits;
import io.rulemaker.scheduler.config.DigestedParameters;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The parameter digests of an operation, as recorded in the history (SO-33 step 6, AC-26, L-25).
 *
 * @param all the digest of all parameters
 * @param restarting the names of the parameters whose change requires a restart; null if every
 *     change does
 * @param restartDigest the digest of the {@code restarting} parameters; null if every change
 *     requires a restart
 * @param secret the names of the parameters that must not be displayed; null if there are none
 * @param secureDigest the digest without the secret parameters; null if there are no secret
 *     parameters
 */
public record ParameterDigest(
    String all,
    @Nullable String restarting,
    @Nullable String restartDigest,
    @Nullable String secret,
    @Nullable String secureDigest) {
  /** Wraps an existing digest of all parameters; the other digests are null. */
  public static ParameterDigest known(String all) {
    return new ParameterDigest(all, null, null, null, null);
  }

  /**
   * Computes the digests of an operation from its parameters.
   *
   * @param given the parameters of the agent and the operation
   * @param recurring whether the operation is recurring, in which case its timeout is included
   * @param timeout the configured timeout; null if there is none
   * @param traits the parameter properties that the agent declares; null if unknown
   */
  public static ParameterDigest of(
      Map<String, String> given,
      boolean recurring,
      @Nullable String timeout,
      @Nullable AgentParameterTraits traits) {
    SortedMap<String, String> parameters = new TreeMap<>(given);
    parameters.keySet().removeIf(DigestedParameters::isExcludedFromDigest);
    if (recurring && timeout != null) {
      parameters.put("CRM_meta_timeout", timeout);
    }
    String all = DigestText.digest(parameters);
    if (traits == null) {
      return known(all);
    }
    List<String> restarting = traits.restarting();
    List<String> secret = traits.secret();
    return new ParameterDigest(
        all,
        restarting == null ? null : list(restarting),
        restarting == null ? null : digest(parameters, restarting::contains),
        secret.isEmpty() ? null : list(secret),
        secret.isEmpty() ? null : digest(parameters, name -> !secret.contains(name)));
  }

  private static String digest(Map<String, String> all, Predicate<String> included) {
    SortedMap<String, String> filtered = new TreeMap<>(all);
    filtered.keySet().removeIf(included.negate());
    return DigestText.digest(filtered);
  }

  /** Joins the names with a space on both sides of each, so that readers can match whole names. */
  private static String list(List<String> names) {
    return " " + String.join("  ", names) + " ";
  }

  void writeTo(Element entry) {
    if (!Objects.equals(all, entry.get("op-digest"))) {
      // The entry is reused, and its partial digests would make the new parameters look outdated.
      entry.set("op-force-restart", null).set("op-restart-digest", null);
      entry.set("op-secure-params", null).set("op-secure-digest", null);
    }
    entry.set("op-digest", all);
    if (restartDigest != null) {
      entry.set("op-force-restart", restarting).set("op-restart-digest", restartDigest);
    }
    if (secureDigest != null) {
      entry.set("op-secure-params", secret).set("op-secure-digest", secureDigest);
    }
  }
}
