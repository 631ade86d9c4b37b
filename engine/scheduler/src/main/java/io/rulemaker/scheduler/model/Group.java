package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Booleans;
import java.util.ArrayList;
import java.util.List;

/** Resources that run on the same node and start in order. */
public final class Group extends Resource {
  public final List<Primitive> members = new ArrayList<>();

  /**
   * Whether members start sequentially, as set by the deprecated {@code ordered} meta-attribute.
   */
  public final boolean ordered;

  /** Whether members run on the same node, per the deprecated {@code collocated} meta-attribute. */
  public final boolean colocated;

  public Group(String id, Resource parent, ResourceConfig config) {
    super(id, parent, config);
    this.ordered = !Booleans.isFalse(config.meta("ordered"));
    this.colocated = !Booleans.isFalse(config.meta("collocated"));
  }

  @Override
  public List<Primitive> children() {
    return members;
  }
}
