package io.rulemaker.scheduler.place;

import io.rulemaker.rules.place.LocationConstraint;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.scheduler.model.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A negative score that a configured location constraint gives to a resource on a node.
 *
 * @param constraint the id of the constraint
 * @param promotedOnly whether it applies to the promoted role only
 */
public record LocationBan(
    String constraint, String resource, String node, int score, boolean promotedOnly) {

  /** Returns the bans of an observed cluster in CIB order, with rules evaluated. */
  public static List<LocationBan> of(Cluster cluster) {
    List<LocationBan> bans = new ArrayList<>();
    for (LocationConstraint location : PlaceFacts.locations(cluster, constraint -> true)) {
      boolean promotedOnly = location.role() == RoleFilter.PROMOTED;
      for (Map.Entry<String, Integer> score : location.scores().entrySet()) {
        if (score.getValue() < 0) {
          bans.add(
              new LocationBan(
                  location.constraint(),
                  location.resource(),
                  score.getKey(),
                  score.getValue(),
                  promotedOnly));
        }
      }
    }
    return bans;
  }
}
