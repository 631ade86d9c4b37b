package io.rulemaker.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the form in which the tools present a configuration to the clients of Pacemaker 3. */
class Series4ConformanceTest {
  private final Element configuration = new Element("configuration");

  @Test
  void givesEachLocationRuleItsOwnConstraint() {
    Element location =
        configuration
            .getOrCreateChild("constraints")
            .add("rsc_location", "l")
            .set("resource-discovery", "never");
    location.add("resource_set", "s").add("resource_ref", "a");
    List.of("r1", "r2", "r3").forEach(id -> location.add("rule", id));

    SchemaUpgrade.conformToSeries4(configuration);

    assertEquals(
        List.of("l never s a r1", "l-2 never s-2 a r2", "l-3 never s-3 a r3"),
        configuration.descendants("rsc_location").stream()
            .map(Series4ConformanceTest::summary)
            .toList());
  }

  @Test
  void removesOnlyOptionsWithoutValue() {
    Element block = configuration.getOrCreateChild("rsc_defaults").add("meta_attributes", "m");
    block.add("nvpair", "missing").set("name", "a");
    block.add("nvpair", "empty").set("name", "b").set("value", "");
    block.add(new Element("nvpair")).set("id-ref", "empty");

    SchemaUpgrade.conformToSeries4(configuration);

    assertEquals(
        List.of("b", "reference"),
        block.children().stream().map(pair -> pair.get("name", "reference")).toList());
  }

  private static String summary(Element location) {
    StringBuilder text =
        new StringBuilder(location.id() + " " + location.get("resource-discovery"));
    location.children().forEach(child -> child.walk(part -> text.append(' ').append(part.id())));
    return text.toString();
  }
}
