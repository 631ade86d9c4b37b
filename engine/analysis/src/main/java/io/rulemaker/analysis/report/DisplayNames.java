package io.rulemaker.analysis.report;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Resource;

/** Display names of resources. */
public final class DisplayNames {
  private DisplayNames() {}

  /** Returns the id, without the instance number if the resource is part of a clone. */
  static String base(Resource resource) {
    return resource.enclosingClone() == null
        ? resource.id
        : InstanceIds.stripInstanceNumber(resource.id);
  }

  /**
   * Returns the configured id, or the id with its instance number for a resource in a unique clone
   * (SO-11).
   */
  public static String shown(Resource resource) {
    Clone clone = resource.enclosingClone();
    return clone == null || clone.isUnique()
        ? resource.id
        : InstanceIds.stripInstanceNumber(resource.id);
  }
}
