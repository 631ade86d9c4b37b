package io.rulemaker.cli.adopt;

import java.util.ArrayList;
import java.util.List;

/** Collects everything about a cluster that adoption cannot carry over unchanged. */
final class Findings {
  final List<String> blockers = new ArrayList<>();
  final List<String> differences = new ArrayList<>();

  /** Records a problem that blocks adoption. The message must include the fix. */
  void block(String line) {
    blockers.add(line);
  }

  /** Records a difference that does not affect quorum, fencing or resources. */
  void note(String line) {
    differences.add(line);
  }
}
