package io.rulemaker.harness.generate;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Makes small, plausible random edits to a recorded cluster: changes scores, options or the state
 * of a node or operation, or removes an element.
 */
public final class RandomEdits extends RandomPicker {
  private static final List<String> SCORES =
      List.of("INFINITY", "-INFINITY", "100", "-100", "1", "0", "5000");
  private static final Set<String> REMOVABLE_ELEMENTS =
      Set.of(
          "rsc_location",
          "rsc_colocation",
          "rsc_order",
          "rsc_ticket",
          "lrm_resource",
          "lrm_rsc_op",
          "nvpair",
          "op",
          "transient_attributes");

  private final Random random;
  private final Element cib;

  private RandomEdits(Random random, Element cib) {
    super(random);
    this.random = random;
    this.cib = cib;
  }

  /** Returns a copy of a CIB with one to four edits; the same seed yields the same edits. */
  public static Element of(Element cib, long seed) {
    Random random = new Random(seed);
    Element copy = cib.copy();
    int changes = 1 + random.nextInt(4);
    for (int i = 0; i < changes; i++) {
      new RandomEdits(random, copy).change();
    }
    return copy;
  }

  private void change() {
    switch (upTo(7)) {
      case 0 ->
          any(cib, e -> e.has("score") && !e.is("node"))
              .ifPresent(e -> e.set("score", pick(SCORES)));
      case 1 -> any(cib, e -> REMOVABLE_ELEMENTS.contains(e.name())).ifPresent(Element::detach);
      case 2 -> any(cib, e -> e.is("node_state") && e.has("in_ccm")).ifPresent(this::changeNode);
      case 3 -> any(cib, e -> e.is("lrm_rsc_op") && e.has("rc-code")).ifPresent(this::fail);
      case 4 -> any(cib, RandomEdits::isBoolean).ifPresent(RandomEdits::negate);
      case 5 -> any(cib, e -> e.name().matches("primitive|clone|group")).ifPresent(this::addMeta);
      default -> cib.set("have-quorum", cib.get("have-quorum", "1").equals("0") ? "1" : "0");
    }
  }

  private void changeNode(Element state) {
    if (state.has("remote_node")) {
      return;
    }
    boolean up = random.nextBoolean();
    state.set("in_ccm", Boolean.toString(up));
    state.set("crmd", up ? "online" : "offline");
    state.set("join", up ? "member" : "down");
    state.set("expected", up || random.nextBoolean() ? "member" : "down");
  }

  /** Turns a recorded operation into a failure. */
  private void fail(Element operation) {
    if (!operation.has("transition-key")) {
      return;
    }
    String rc = random.nextBoolean() ? "1" : "7";
    operation
        .set("rc-code", rc)
        .set("transition-magic", "0:" + rc + ";" + operation.get("transition-key"));
  }

  private static boolean isBoolean(Element element) {
    return element.is("nvpair") && element.get("value", "").matches("true|false");
  }

  private static void negate(Element pair) {
    if (!pair.get("name", "").contains("fencing-enabled")) {
      pair.set("value", pair.get("value").equals("true") ? "false" : "true");
    }
  }

  private void addMeta(Element resource) {
    String[][] choices = {
      {"target-role", "Stopped"},
      {"is-managed", "false"},
      {"resource-stickiness", "150"},
      {"migration-threshold", "1"},
      {"priority", "15"},
    };
    String[] choice = pick(List.of(choices));
    String id = "edited-" + random.nextInt(1_000_000_000);
    Element block = new Element("meta_attributes").set("id", id).set("score", "1000");
    resource.insert(0, block);
    CibBuilder.add(
        block, "nvpair", "id", id + "-" + choice[0], "name", choice[0], "value", choice[1]);
  }
}
