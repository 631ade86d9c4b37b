package io.rulemaker.admin.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.rules.PolicySource;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * Identifies everything that a failure analysis reads. Equal inputs give equal forecasts. Whatever
 * is not known to be irrelevant counts as an input.
 *
 * @param cibDigest a hash of the CIB without its irrelevant parts
 */
public record ForecastInputs(String cibDigest, List<PolicySource> policies, RuntimeFacts facts) {
  private static final Set<String> BOOKKEEPING = Set.of("num_updates", "cib-last-written");

  /** Returns the inputs for a CIB that includes its status and its {@code execution-date}. */
  public static ForecastInputs of(Element cib, List<PolicySource> policies, RuntimeFacts facts) {
    SchedulingInputs read = new SchedulingInputs();
    read.add(cib);
    // A custom policy can read the time and any attribute. The expiry of a failure needs no special
    // case, because the leader then clears it from the status.
    boolean readsAll = !policies.isEmpty();
    boolean readsTime = readsAll || !cib.descendants("date_expression").isEmpty();
    MessageDigest digest = sha256();
    cib.forEachAttribute(
        (name, value) -> {
          if (!BOOKKEEPING.contains(name) && (readsTime || !name.equals("execution-date"))) {
            update(digest, name + "=" + value);
          }
        });
    cib.children().forEach(section -> add(section, 1, readsAll ? null : read, digest));
    return new ForecastInputs(
        HexFormat.of().formatHex(digest.digest()), List.copyOf(policies), facts);
  }

  /** Hashes an element. {@code read} is null if all node attributes count. */
  private static void add(Element element, int depth, SchedulingInputs read, MessageDigest digest) {
    if (read != null && isIrrelevant(element, read)) {
      return;
    }
    update(digest, depth + " " + element.name());
    element.forEachAttribute((name, value) -> update(digest, name + "=" + value));
    element.children().forEach(child -> add(child, depth + 1, read, digest));
  }

  /** Matches a transient attribute that nothing reads, and a container of only such attributes. */
  private static boolean isIrrelevant(Element element, SchedulingInputs read) {
    if (element.is("transient_attributes") || isTransientSet(element)) {
      return element.children().stream().allMatch(child -> isIrrelevant(child, read));
    }
    String name = element.get("name", "");
    return element.is("nvpair")
        && isTransientSet(element.parent())
        && !name.startsWith("#")
        && !read.includeNodeAttribute(name);
  }

  private static boolean isTransientSet(Element element) {
    return element.is("instance_attributes") && element.parent().is("transient_attributes");
  }

  private static void update(MessageDigest digest, String text) {
    digest.update(text.getBytes(UTF_8));
    digest.update((byte) 0);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this Java runtime", e);
    }
  }
}
