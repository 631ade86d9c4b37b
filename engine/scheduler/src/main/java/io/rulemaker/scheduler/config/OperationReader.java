package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;

/** Reads the configured operations of a primitive (CF-53). */
final class OperationReader {
  private OperationReader() {}

  static void read(Cluster cluster, Primitive primitive) {
    Element operations = TemplateExpansion.operations(cluster, primitive.config.definition());
    if (operations == null) {
      if (primitive.config.definition().child("operations") != null) {
        cluster.error(
            Code.UNKNOWN_REFERENCE,
            primitive.config.definition(),
            "the id-ref of <operations> cannot be resolved, so the resource has no operations",
            "set id-ref to the id of an <operations> element");
      }
      return;
    }
    for (Element written : operations.children()) {
      Element op = written.is("op") ? cluster.document.resolve(written) : null;
      if (op != null) {
        add(cluster, primitive, op);
      }
    }
  }

  private static void add(Cluster cluster, Primitive primitive, Element op) {
    String name = op.get("name");
    if (name == null) {
      cluster.error(
          Code.MISSING_SETTING,
          op,
          "the operation is ignored because it has no name",
          "add a name");
      return;
    }
    String interval = op.get("interval");
    if (interval != null && Durations.interval(interval).isEmpty()) {
      cluster.error(
          Code.INVALID_VALUE,
          op,
          "invalid interval '" + interval + "'; using 0",
          "use a duration such as 10s",
          "interval");
    }
    primitive.operations.add(
        new OperationDefinition(
            op,
            name,
            Durations.intervalMs(interval),
            !Booleans.isFalse(op.get("enabled")),
            op.get("role")));
  }
}
