package io.rulemaker.harness.generate;

import static io.rulemaker.harness.generate.HistoryEntries.EMPTY_PARAMETERS_DIGEST;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;

/**
 * Adds uncommon features to a cluster: changed parameters, rare agent failures, joining or leaving
 * nodes, sets with roles and actions, tags in constraints, unfencing and old schemas. Each cluster
 * gets only a few of these features.
 */
final class RandomEdgeCases extends RandomPicker {

  private static final String OTHER_DIGEST = "00000000000000000000000000000000";
  private static final String OLD_TIMESTAMP = "1600000000";

  private final CibBuilder builder;
  private final Element cib;

  RandomEdgeCases(RandomCluster draft, long seed) {
    super(new Random(seed * 7919 + 17));
    this.builder = draft.cib;
    this.cib = draft.cib.cib;
  }

  /** Adds one to five uncommon features. */
  void add() {
    int count = 1 + upTo(5);
    for (int i = 0; i < count; i++) {
      switch (upTo(16)) {
        case 0 ->
            anyResult(result -> "start".equals(result.get("operation")))
                .ifPresent(this::changeParameters);
        case 1, 2 ->
            anyResult(result -> !"0".equals(result.get("interval")) || percent(50))
                .ifPresent(this::addRareFailure);
        case 3, 4 -> any(cib, RandomEdgeCases::isFollowerState).ifPresent(this::changeMembership);
        case 5 -> any("op").ifPresent(this::changeOperation);
        case 6 -> any("group").ifPresent(this::changeGroup);
        case 7, 8 ->
            any(cib, e -> e.is("primitive") && !isFenceDevice(e)).ifPresent(this::changeResource);
        case 9 -> requireUnfencing();
        case 10 -> any("resource_set").ifPresent(this::changeSet);
        case 11, 12 ->
            any(cib, RandomEdgeCases::acceptsTag).ifPresent(this::replaceResourceWithTag);
        case 13 -> any("clone").ifPresent(this::changeClone);
        case 14 -> lockResourceOrDisableDiscovery();
        default -> downgradeSchema();
      }
    }
  }

  private Optional<Element> any(String tag) {
    return any(cib, element -> element.is(tag));
  }

  /** Returns a random completed operation that matches a condition. */
  private Optional<Element> anyResult(Predicate<Element> condition) {
    return any(
        cib, e -> e.is("lrm_rsc_op") && !"-1".equals(e.get("op-status")) && condition.test(e));
  }

  private static boolean isFollowerState(Element element) {
    return element.is("node_state") && !element.has("remote_node") && !"1".equals(element.id());
  }

  private static boolean isFenceDevice(Element element) {
    return element.is("primitive") && "stonith".equals(element.get("class"));
  }

  private static boolean acceptsTag(Element element) {
    return element.name().matches("rsc_colocation|rsc_ticket") && element.has("rsc")
        || element.is("rsc_order") && element.has("first");
  }

  /**
   * Changes the digests of a recorded start operation, as if the resource's parameters (reloadable,
   * non-reloadable or private) had been edited since the start.
   */
  private void changeParameters(Element start) {
    start.set("op-digest", OTHER_DIGEST);
    switch (upTo(4)) {
      case 0 ->
          start.set("op-force-restart", " x ").set("op-restart-digest", EMPTY_PARAMETERS_DIGEST);
      case 1 -> start.set("op-force-restart", " x ").set("op-restart-digest", OTHER_DIGEST);
      case 2 ->
          start.set("op-secure-params", " y ").set("op-secure-digest", EMPTY_PARAMETERS_DIGEST);
      default -> start.set("op-digest", null);
    }
  }

  private void addRareFailure(Element operation) {
    String status = pick("2", "4", "4", "5", "6", "7", "8", "0");
    String rc = pick("1", "2", "3", "4", "5", "6", "7", "8", "9", "190", "191");
    operation
        .set("op-status", status)
        .set("rc-code", rc)
        .set("transition-magic", status + ":" + rc + ";" + operation.get("transition-key"));
    maybeSet(40, operation, "last-rc-change", "1699999990");
  }

  private void changeMembership(Element state) {
    switch (upTo(6)) {
      case 0 -> state.set("join", pick("pending", "banned", "down", "nack"));
      case 1 -> state.set("expected", pick("down", "member"));
      case 2 -> state.set("crmd", "offline");
      case 3 -> state.set("expected", null);
      case 4 -> state.set("in_ccm", null);
      default -> state.set("in_ccm", OLD_TIMESTAMP).set("crmd", pick(OLD_TIMESTAMP, "0"));
    }
  }

  private void changeOperation(Element operation) {
    switch (upTo(4)) {
      case 0 -> operation.set("start-delay", pick("5s", "0", "1min"));
      case 1 -> operation.set("interval-origin", "2020-01-01 00:00:00");
      case 2 -> {
        Element block = CibBuilder.add(operation, "meta_attributes", "id", builder.id("opmeta"));
        builder.nvpair(block, "timeout", "33s");
      }
      default -> {
        Element block =
            CibBuilder.add(operation, "instance_attributes", "id", builder.id("opparam"));
        builder.nvpair(block, "fake", "1");
      }
    }
  }

  private void changeGroup(Element group) {
    builder.meta(group, pick("ordered", "collocated"), "false");
  }

  private void changeResource(Element primitive) {
    if (primitive.parent().is("bundle")) {
      return;
    }
    String[][] choices = {
      {"target-role", "Stopped"},
      {"is-managed", "false"},
      {"maintenance", "true"},
      {"multiple-active", "stop_unexpected"},
      {"requires", "nothing"},
      {"requires", "fencing"},
      {"critical", "false"},
      {"migration-threshold", "1"},
      {"failure-timeout", "15s"},
      {"allow-migrate", "true"},
      {"priority", "-5"},
      {"resource-stickiness", "-10"},
    };
    String[] choice = pick(List.of(choices));
    builder.nvpair(prependMetaBlock(primitive).set("score", "1000"), choice[0], choice[1]);
  }

  private Element prependMetaBlock(Element resource) {
    return resource.insert(0, new Element("meta_attributes").set("id", builder.id("rare")));
  }

  private void requireUnfencing() {
    Optional<Element> device = any(cib, RandomEdgeCases::isFenceDevice);
    Optional<Element> other = any(cib, e -> e.is("primitive") && "Dummy".equals(e.get("type")));
    if (device.isEmpty() || other.isEmpty() || other.get().parent().is("bundle")) {
      return;
    }
    builder.meta(device.get(), "provides", "unfencing");
    builder.nvpair(prependMetaBlock(other.get()), "requires", "unfencing");
    for (Element node : builder.nodes.children()) {
      if (node.has("uname") && percent(60)) {
        builder.parameter(node, "#node-unfenced", OLD_TIMESTAMP);
      }
    }
  }

  private void changeSet(Element set) {
    if (set.parent().is("rsc_order")) {
      set.set("action", pick("start", "stop"));
      if (percent(30)) {
        set.parent().set("kind", "Serialize").set("symmetrical", null);
      }
    } else if (set.parent().is("rsc_colocation")) {
      set.set("role", pick("Started", "Master", "Slave"));
      maybeSetAny(40, set, "score", "INFINITY", "-INFINITY", "50");
    }
  }

  /** Replaces a resource in a constraint with a new tag that contains that resource. */
  private void replaceResourceWithTag(Element constraint) {
    String side =
        constraint.is("rsc_ticket")
            ? "rsc"
            : constraint.is("rsc_order") ? pick("first", "then") : pick("rsc", "with-rsc");
    String id = builder.id("raretag");
    Element tag = CibBuilder.add(builder.tags, "tag", "id", id);
    CibBuilder.add(tag, "obj_ref", "id", constraint.get(side));
    constraint.set(side, id);
  }

  private void changeClone(Element clone) {
    String[][] choices = {
      {"promoted-node-max", "2"},
      {"clone-node-max", "2"},
      {"globally-unique", "true"},
      {"clone-min", "2"},
      {"notify", "true"},
      {"ordered", "true"},
      {"resource-stickiness", "0"},
      {"allow-migrate", "true"},
    };
    String[] choice = pick(List.of(choices));
    builder.meta(clone, choice[0], choice[1]);
  }

  private void lockResourceOrDisableDiscovery() {
    if (percent(50)) {
      builder.property("shutdown-lock", "true");
      any("lrm_resource")
          .ifPresent(history -> history.set("shutdown-lock", pick("1699999000", OLD_TIMESTAMP)));
    } else {
      any("node").ifPresent(node -> builder.parameter(node, "resource-discovery-enabled", "false"));
    }
  }

  private void downgradeSchema() {
    cib.set("validate-with", pick("pacemaker-2.10", "pacemaker-3.0", "pacemaker-3.5"));
    if (percent(50) && cib.get("validate-with").equals("pacemaker-2.10")) {
      builder.property("default-resource-stickiness", "30");
    }
  }
}
