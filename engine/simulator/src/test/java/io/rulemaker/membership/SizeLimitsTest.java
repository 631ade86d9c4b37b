package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.configuration.SizeLimits;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each part of a CIB just below and above its limit. */
@Timeout(120)
class SizeLimitsTest {
  private static final String LARGE = "x".repeat(100_000);
  private static final Element EMPTY = new Element("configuration");

  private static Element padded(Element configuration, long bytes) {
    Element padded = configuration.copy();
    Element set = padded.child("crm_config").add("cluster_property_set", "padding");
    for (int i = 0; i < bytes / LARGE.length() - 1; i++) {
      set.addPair("p" + i, "p" + i, LARGE);
    }
    Element first = set.addPair("first", "first", "");
    Element last = set.addPair("last", "last", "");
    int missing = (int) bytes - CibWriter.write(padded).length();
    first.set("value", "x".repeat(missing / 2));
    last.set("value", "x".repeat(missing - missing / 2));
    return padded;
  }

  private static Reply ask(ScriptedCluster cluster, Command command) {
    ScriptedCluster.Machine machine = cluster.machine("b");
    long request = machine.ask(command);
    cluster.until(() -> machine.reply(request) != null);
    return machine.reply(request);
  }

  private static Reply change(ScriptedCluster cluster, Element configuration) {
    return ask(cluster, new Command.ChangeConfiguration(null, configuration, "padded", "test"));
  }

  private static void assertRefused(Limit limit, Reply reply) {
    String text = assertInstanceOf(Reply.Refused.class, reply).text();
    assertTrue(text.contains(limit.refusal()), text);
  }

  @Test
  void leaderRefusesAnOversizedConfigurationBeforeStoringIt() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    Element small = cluster.machine("b").state().cib().child("configuration");
    int limit = Limit.CONFIGURATION.max();
    assertRefused(Limit.CONFIGURATION, change(cluster, padded(small, limit + 1L)));
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      assertFalse(ScriptedCluster.text(machine.disk().cib()).contains("padding"));
    }
    assertInstanceOf(Reply.Done.class, change(cluster, padded(small, limit)));
    assertInstanceOf(Reply.Done.class, change(cluster, small));
  }

  @Test
  void oversizedConfigurationCanShrinkButNotGrow() {
    Element small = new Element("configuration");
    small.getOrCreateChild("crm_config");
    Element large = padded(small, Limit.CONFIGURATION.max() + 10L);
    Element larger = padded(small, Limit.CONFIGURATION.max() + 20L);
    assertEquals(Optional.empty(), SizeLimits.violation(larger, large));
    assertTrue(SizeLimits.violation(large, larger).isPresent());
  }

  private static Element cluster(int nodes, int resources) {
    Element configuration = new Element("configuration");
    for (int i = 0; i < nodes; i++) {
      configuration.getOrCreateChild("nodes").add("node", "n" + i);
    }
    for (int i = 0; i < resources; i++) {
      configuration
          .getOrCreateChild("resources")
          .add("primitive", "resource-%011d".formatted(i))
          .getOrCreateChild("operations")
          .add("op", "op" + i)
          .set("name", "monitor");
    }
    return configuration;
  }

  @Test
  void historyLimitAllowsTheDocumentedClusterSize() {
    assertEquals(Optional.empty(), SizeLimits.violation(EMPTY, cluster(64, 1_720)));
    String violation = SizeLimits.violation(EMPTY, cluster(64, 1_721)).orElseThrow();
    assertTrue(violation.contains(Limit.OPERATION_HISTORY.subject()), violation);
  }

  private static Reply set(ScriptedCluster cluster, String name, String value) {
    return ask(
        cluster, new Command.SubmitEvent(new Event.AttributeChanged("a", name, value, false)));
  }

  @Tag("system")
  @Test
  void attributesAtTheirLimitCanBeUpdatedButNotAdded() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    for (int i = 0; i < Limit.ATTRIBUTES.max() / LARGE.length(); i++) {
      assertInstanceOf(Reply.Done.class, set(cluster, "a" + i, LARGE));
    }
    cluster.settle();
    assertRefused(Limit.ATTRIBUTES, set(cluster, "more", LARGE));
    assertInstanceOf(Reply.Done.class, set(cluster, "a0", "y".repeat(LARGE.length())));
  }

  @Test
  void partsOfACibFitIntoAMessage() {
    long parts =
        Stream.of(Limit.CONFIGURATION, Limit.OPERATION_HISTORY, Limit.ATTRIBUTES)
            .mapToLong(Limit::max)
            .sum();
    assertTrue(parts * 5 / 4 <= Limit.MESSAGE.max(), "JSON escapes add up to a quarter");
  }

  @ParameterizedTest
  @CsvSource({
    "globally-unique, true, true",
    "clone-node-max, 500, true",
    "interleave, true, false"
  })
  void everyNodeRecordsEachInstanceOfAUniqueClone(String option, String value, boolean refused) {
    Element configuration = cluster(64, 0);
    Element clone = configuration.add("resources", "all").add("clone", "workers");
    clone.add("primitive", "worker");
    Element meta = clone.add("meta_attributes", "meta");
    meta.addPair("max", "clone-max", "2000");
    meta.addPair("option", option, value);

    assertEquals(refused, SizeLimits.violation(EMPTY, configuration).isPresent());
  }
}
