package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.ColocationLists;
import io.rulemaker.scheduler.place.Instances;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Splits the difference between the scores of a winner and a loser by score source. */
final class ScoreComparison {
  private final PlacementReasons recording;
  private final Node winner;
  private final Node loser;

  /** The shares by top-level resource and source, so that the members of a group count as one. */
  private final Map<List<Object>, Share> shares = new LinkedHashMap<>();

  /** What a source gave to a resource on the two nodes. */
  record Share(Resource owner, String source, long winner, long loser) {
    long lead() {
      return winner - loser;
    }

    Share plus(Share other) {
      return new Share(owner, source, winner + other.winner, loser + other.loser);
    }
  }

  private ScoreComparison(PlacementReasons recording, Node winner, Node loser) {
    this.recording = recording;
    this.winner = winner;
    this.loser = loser;
  }

  /** Compares the scores of a resource on two nodes. Null stands for a score of 0. */
  static ScoreComparison ofNodes(
      PlacementReasons recording, Resource resource, Node winner, Node loser) {
    ScoreComparison comparison = new ScoreComparison(recording, winner, loser);
    for (Reason.ScoreChange change : recording.of(resource, Reason.ScoreChange.class)) {
      if (change.node() != winner && change.node() != loser) {
        continue;
      }
      long passedOn =
          change instanceof Reason.Colocated merge && merge.fromDependent()
              ? comparison.addDependent(merge, merge.by(), 1, null, new HashSet<>(Set.of(resource)))
              : 0;
      if (passedOn == 0) {
        comparison.add(resource, change.source(), change.node(), change.score());
      }
    }
    return comparison;
  }

  /** Adds the scores that a merge took from a dependent and its dependents; returns their sum. */
  private long addDependent(
      Reason.Colocated merge,
      Colocation by,
      double outerWeight,
      String outerInverter,
      Set<Resource> visited) {
    Resource dependent =
        by.dependent() instanceof Group group ? group.members.get(0) : by.dependent();
    if (!by.influences(by.primary()) || !visited.add(dependent)) {
      return 0;
    }
    double weight = outerWeight * by.score() / Score.INFINITY;
    // An anti-colocation inverts the scores behind it, so it counts as their source.
    String inverter = outerInverter == null && by.score() < 0 ? by.id() : outerInverter;
    long sum = 0;
    for (Reason.ScoreChange own : recording.scores(dependent, merge.node())) {
      if (recording.precedes(own, merge) && wasMerged(own.score(), weight, merge)) {
        double scaled = weight * own.score();
        long score = (long) Math.copySign(Math.ceil(Math.abs(scaled)), scaled);
        add(dependent, inverter == null ? own.source() : inverter, merge.node(), score);
        sum += score;
      }
    }
    for (Colocation next : ColocationLists.primaryColocations(dependent)) {
      sum += addDependent(merge, next, weight, inverter, visited);
    }
    return sum;
  }

  /** Returns whether a merge used a dependent's score. It ignores some negative ones (PL-38). */
  private static boolean wasMerged(int score, double weight, Reason.Colocated merge) {
    if (score < 0 && weight < 0) {
      return merge.score() >= Math.floor(weight * score) / 2;
    }
    // In a merge for promotion, a ban leaves a score of 1.
    return score > -Score.INFINITY
        || weight < 1
        || merge.vetoes()
        || (merge.after() == 1 && merge.before() > 1);
  }

  /** Compares the promotion scores of two assigned instances. Null stands for a score of 0. */
  static ScoreComparison ofPromotion(PlacementReasons recording, Resource winner, Resource loser) {
    ScoreComparison comparison =
        ofNodes(
            recording,
            (winner == null ? loser : winner).parent,
            winner == null ? null : Instances.onlyAssigned(winner),
            loser == null ? null : Instances.onlyAssigned(loser));
    Stream.of(winner, loser).filter(Objects::nonNull).forEach(comparison::addPromotion);
    return comparison;
  }

  /** Adds the scores that count only for promotion. */
  private void addPromotion(Resource instance) {
    Node node = Instances.onlyAssigned(instance);
    for (Reason reason : recording.of(instance)) {
      if (reason instanceof Reason.PromotionContribution c && c.node() == node) {
        add(instance, c.source(), node, c.score());
      } else if (reason instanceof Reason.Contribution c
          && c.node() == node
          && c.source().equals(ScoreSources.PROMOTION_SCORE)) {
        add(instance, c.source(), node, c.score());
      }
    }
    for (Resource part : instance.primitives()) {
      recording
          .of(part, Reason.PromotionChanged.class)
          .forEach(c -> add(instance, c.constraint(), node, c.score()));
    }
  }

  Collection<Share> shares() {
    return shares.values();
  }

  private void add(Resource owner, String source, Node node, long score) {
    Share share = new Share(owner, source, node == winner ? score : 0, node == winner ? 0 : score);
    shares.merge(List.of(owner.top(), source), share, Share::plus);
  }

  /**
   * Returns the largest sources that together make up the winner's lead, and any other source
   * without which it would not lead.
   *
   * @param role an addition to the node name, such as " for promotion"; may be empty
   */
  List<Factor> deciding(Cluster cluster, String role) {
    long total = shares.values().stream().mapToLong(Share::lead).sum();
    long rest = total;
    List<Factor> factors = new ArrayList<>();
    for (Share share :
        shares.values().stream().sorted(Comparator.comparingLong(each -> -each.lead())).toList()) {
      if (total > 0
          && share.lead() > 0
          && (rest > 0 || share.lead() >= total)
          && !ScoreSources.isOffset(share.source)) {
        rest -= share.lead();
        FiredRules rules = new FiredRules(cluster);
        rules
            .equivalents(share.owner, share.winner > 0 ? winner : loser, share.source)
            .forEach(source -> factors.add(factor(rules, share, source, role)));
      }
    }
    return factors;
  }

  private Factor factor(FiredRules rules, Share share, String source, String role) {
    boolean prefers = share.winner > 0;
    Node node = prefers ? winner : loser;
    int score = Score.clamp(prefers ? share.lead() : -share.lead());
    Node other = prefers ? loser : winner;
    long otherScore = prefers ? share.loser : share.winner;
    String text =
        "%s %s%s (%s%s, %s)%s"
            .formatted(
                prefers ? "prefers" : "avoids",
                node.name,
                role,
                signed(prefers ? share.winner : share.loser),
                otherScore == 0
                    ? ""
                    : " against %s on %s".formatted(signed(otherScore), other.name),
                source.equals(share.source) ? label(rules, source) : "counted once",
                rules.isRule(source) ? " by " + rules.name(source) : "");
    Factor factor = rules.factor(share.owner, node, source, score, text);
    if (otherScore != 0) {
      factor = factor.with(List.of(), rules.factor(share.owner, other, source, 0, "").values());
    }
    return Clauses.withValues(factor).withImpact(Impact.RANKS);
  }

  private static String signed(long score) {
    return (score > 0 ? "+" : "") + Score.text(Score.clamp(score));
  }

  private static String label(FiredRules rules, String source) {
    if (rules.isRule(source) || ScoreSources.isInternal(source)) {
      return rules.meaning(source);
    }
    if (source.equals(NodeBan.FAIL_LIMIT)) {
      return "failure limit reached";
    }
    return rules.isConstraint(source)
        ? rules.cite(source)
        : source.replaceFirst("^#.*", "implicit colocation").replaceAll("^__|__$", "");
  }
}
