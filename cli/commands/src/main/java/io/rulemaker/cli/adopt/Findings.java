package io.rulemaker.cli.adopt;

import java.util.ArrayList;
import java.util.List;

/** Collects everything about a cluster that adoption cannot carry over unchanged. */
final class Findings {
  final List<String> blockers = new ArrayList<>();
  final List<String> differences = new ArrayList<>();

  /** Records a blocker: something that adoption would break. The line includes the fix. */
  void block(String line) {
    blockers.add(line);
  }

  /** Records a difference that affects neither quorum, fencing nor resources. */
  void note(String line) {
    differences.add(line);
  }
}
