package io.rulemaker.harness.generate;

import io.rulemaker.cib.Element;

/**
 * Generates valid random clusters of one to twelve nodes; the same seed yields the same cluster.
 * All features are covered, but rare features are seldom combined, so that a difference can be
 * traced to a single feature.
 */
public final class RandomClusters {
  /**
   * The first seed that uses {@code RandomEdgeCases}. Lower seeds omit edge cases so that earlier
   * findings stay reproducible.
   */
  private static final long FIRST_EDGE_CASE_SEED = 2001;

  private RandomClusters() {}

  /** Returns the CIB generated from a seed. */
  public static Element of(long seed) {
    RandomCluster draft = new RandomCluster(seed);
    RandomOptions options = new RandomOptions(draft);
    options.addNodes(1 + draft.upTo(draft.percent(20) ? 12 : 5));
    options.addOptions();
    options.addDefaults();
    RandomResources resources = new RandomResources(draft);
    RandomBundles bundles = new RandomBundles(draft);
    int count = 1 + draft.upTo(draft.percent(20) ? 14 : 6);
    boolean remote = draft.percent(12);
    boolean guests = draft.percent(10);
    boolean containers = draft.percent(12);
    for (int i = 0; i < count; i++) {
      if (remote && draft.percent(25)) {
        resources.addRemoteNode(i);
      } else if (guests && draft.percent(25)) {
        resources.addGuestNode(i);
      } else if (containers && draft.percent(35)) {
        bundles.addBundle(i);
      } else {
        resources.add(i);
      }
    }
    if (draft.fencing) {
      resources.addFenceDevices();
    }
    RandomConstraints constraints = new RandomConstraints(draft);
    int wanted = draft.upTo(2 * draft.named.size() + 1);
    for (int i = 0; i < wanted; i++) {
      constraints.add();
    }
    new RandomHistory(draft, bundles.bundles).add();
    if (seed >= FIRST_EDGE_CASE_SEED) {
      new RandomEdgeCases(draft, seed).add();
    }
    return draft.cib.finish();
  }
}
