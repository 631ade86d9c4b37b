package io.rulemaker.scheduler.model;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A resource that runs several instances of one primitive or group (chapter 04). */
public final class Clone extends Resource {
  /**
   * The clone's instances. Their order affects decisions, and placement sorts this list (chapter
   * 04, trap 2).
   */
  public final List<Resource> instances = new ArrayList<>();

  public final Settings settings;

  /**
   * The limits and modes of a clone.
   *
   * @param child the definition from which instances are created, with templates merged in
   * @param forcedAnonymous whether the clone is configured as unique but treated as anonymous,
   *     because its agents do not support unique instances (CF-44)
   */
  public record Settings(
      Element child,
      int max,
      int nodeMax,
      int promotedMax,
      int promotedNodeMax,
      boolean forcedAnonymous) {}

  public Clone(String id, Resource parent, ResourceConfig config, Settings settings) {
    super(id, parent, config);
    this.settings = settings;
    if (settings.forcedAnonymous()) {
      makeAnonymous();
    }
  }

  @Override
  public List<Resource> children() {
    return instances;
  }

  /**
   * Returns whether notifications are enabled. A bundle's clone inherits the setting from its
   * primitive.
   */
  @Override
  public boolean notifies() {
    return config.notifies()
        || parent instanceof Bundle && !instances.isEmpty() && instances.get(0).notifies();
  }

  public void sortInstances() {
    instances.sort(Comparator.comparingInt(Resource::number));
  }
}
