package io.rulemaker.scheduler.request;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;

/** Cancellation of a recurring operation (AC-34). */
public final class Cancellation {
  private Cancellation() {}

  /**
   * Requests the cancellation of a recurring operation on a node. The cancellation reuses the
   * operation's placeholder action, including all its meta-attributes.
   *
   * @param key the key of the operation to cancel
   * @param operation the name of the operation
   * @param intervalMs the interval of the operation in ms
   */
  public static Action request(
      Cluster cluster,
      Primitive resource,
      String key,
      String operation,
      long intervalMs,
      Node node) {
    String task = Task.CANCEL.toString();
    Action cancel = ActionFactory.request(cluster, resource, key, task, node, false);
    cancel.cancel();
    cancel.meta.put("operation", operation);
    cancel.meta.put("interval", Long.toString(intervalMs));
    return cancel;
  }
}
