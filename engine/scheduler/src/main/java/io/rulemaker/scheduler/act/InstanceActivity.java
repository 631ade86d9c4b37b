package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.request.Actions;
import java.util.List;

/**
 * The combined planned activity of the instances of a collective resource (CL-37).
 *
 * @param starting whether any instance has a required, runnable start
 * @param stopping whether any instance has a required stop that is runnable or implied by fencing
 * @param restarting whether a single primitive is both stopping and starting
 * @param active whether any instance is active
 */
record InstanceActivity(boolean starting, boolean stopping, boolean restarting, boolean active) {
  /** Returns the combined activity of the instances, including all members of groups. */
  static InstanceActivity of(List<? extends Resource> instances) {
    InstanceActivity sum = new InstanceActivity(false, false, false, false);
    for (Resource instance : instances) {
      sum =
          sum.and(
              instance instanceof Primitive primitive
                  ? of(primitive)
                  : of(instance.children()).and(activity(instance)));
    }
    return sum;
  }

  private static InstanceActivity activity(Resource resource) {
    return new InstanceActivity(false, false, false, resource.seen.active());
  }

  private static InstanceActivity of(Primitive primitive) {
    boolean starts = false;
    boolean stops = false;
    for (Action start : Actions.withTask(primitive, Task.START, null)) {
      starts |= start.required() && start.runnable();
    }
    for (Action stop : Actions.withTask(primitive, Task.STOP, null)) {
      stops |= stop.required() && (stop.runnable() || stop.pseudo());
    }
    return new InstanceActivity(starts, stops, starts && stops, primitive.seen.active());
  }

  private InstanceActivity and(InstanceActivity other) {
    return new InstanceActivity(
        starting || other.starting,
        stopping || other.stopping,
        restarting || other.restarting,
        active || other.active);
  }
}
