package io.rulemaker.harness.generate;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.RandomCluster.Primitive;

/** Adds operation history entries to a generated CIB. */
final class HistoryEntries {
  /** The digest of an operation without parameters. */
  static final String EMPTY_PARAMETERS_DIGEST = "f2317cad3d54cec5d7d7aa7d0bf35cf8";

  /** The digest of a recurring operation without parameters and with the default timeout. */
  static final String TIMEOUT_ONLY_DIGEST = "4811cef7f7f94e3a35a70be7916cb2fd";

  /** The controller UUID that ends every transition key. */
  static final String UUID = ":00000000-0000-0000-0000-000000000000";

  /** An operation to record: its action, interval in ms, and actual and expected exit codes. */
  record Operation(String task, int interval, int rc, int expected) {
    static Operation ok(String task) {
      return new Operation(task, 0, 0, 0);
    }

    static Operation recurring(int interval, int rc) {
      return new Operation("monitor", interval, rc, rc);
    }

    boolean failed() {
      return rc != expected;
    }
  }

  private final CibBuilder cib;
  private int call;

  HistoryEntries(CibBuilder cib) {
    this.cib = cib;
  }

  /** Adds an empty operation history for a resource to a node's history. */
  Element resource(Element history, String id, Primitive resource) {
    call = 0;
    Element entry = CibBuilder.add(history, "lrm_resource", "id", id, "type", resource.type());
    return resource.isFenceDevice()
        ? entry.set("class", "stonith")
        : entry.set("class", "ocf").set("provider", RandomCluster.provider(resource.type()));
  }

  /** Adds an operation to a resource's history, replacing any earlier entry with the same ID. */
  Element add(Element entry, String node, Operation operation) {
    call++;
    String resource = entry.id();
    String id = id(resource, operation);
    String key = call + ":1:" + operation.expected() + UUID;
    Element element =
        entry.children().stream()
            .filter(known -> id.equals(known.id()))
            .findFirst()
            .orElseGet(() -> CibBuilder.add(entry, "lrm_rsc_op", "id", id));
    element
        .set("operation_key", resource + "_" + operation.task() + "_" + operation.interval())
        .set("operation", operation.task())
        .set("crm_feature_set", "3.16.0")
        .set("transition-key", key)
        .set("transition-magic", "0:" + operation.rc() + ";" + key)
        .set("on_node", node)
        .set("call-id", "" + call)
        .set("rc-code", "" + operation.rc())
        .set("op-status", "0")
        .set("interval", "" + operation.interval())
        .set("last-rc-change", "1600000000");
    if (hasKnownParameters(entry)) {
      String recurringDigest = cib.opDefaults.children().isEmpty() ? TIMEOUT_ONLY_DIGEST : null;
      element.set(
          "op-digest", operation.interval() > 0 ? recurringDigest : EMPTY_PARAMETERS_DIGEST);
    }
    return element;
  }

  /**
   * Returns whether a history entry belongs to a resource without parameters. This class can supply
   * operation digests only for such resources.
   */
  private static boolean hasKnownParameters(Element entry) {
    String type = entry.get("type");
    return type.equals("Dummy") || type.equals("Stateful") || type.equals("fence_xvm");
  }

  private static String id(String resource, Operation operation) {
    if (operation.failed()) {
      return resource + "_last_failure_0";
    }
    return operation.interval() > 0
        ? resource + "_" + operation.task() + "_" + operation.interval()
        : resource + "_last_0";
  }

  /** Marks an operation as pending. */
  static void setPending(Element operation) {
    String key = operation.get("transition-key");
    operation
        .set("transition-magic", "-1:193;" + key)
        .set("rc-code", "193")
        .set("op-status", "-1")
        .set("call-id", "-1");
  }
}
