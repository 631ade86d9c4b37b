package io.rulemaker.admin.status;

import io.rulemaker.cib.value.Dates;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.membership.Reply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Selects and describes the near misses that the status shows. They do not affect its health. */
public final class NearMissNotices {
  private static final int MAX_LINES = 5;

  private NearMissNotices() {}

  static List<NearMissSummary> recent(Reply.State state) {
    long nowMs = System.currentTimeMillis();
    return state.nearMisses().stream().filter(each -> each.isRecent(nowMs)).toList();
  }

  /** Returns a line for each of the most recent near misses. */
  public static List<String> lines(Reply.State state) {
    List<NearMissSummary> recent = recent(state);
    List<String> lines = new ArrayList<>();
    for (NearMissSummary each : recent.subList(0, Math.min(MAX_LINES, recent.size()))) {
      lines.add(each.describe() + " at " + Dates.formatUtc(Instant.ofEpochMilli(each.atMs())));
    }
    if (recent.size() > MAX_LINES) {
      lines.add((recent.size() - MAX_LINES) + " more node(s); see 'status --output-as=json'");
    }
    return lines;
  }
}
