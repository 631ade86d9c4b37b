package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.ResultText;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedOperationEntry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the failed resource actions (SO-46). */
public record FailureSection(View view, Page page) {
  private static final Pattern KEY = Pattern.compile("(.+?)_(migrate_to|migrate_from|[^_]*)_\\d+");

  /** Returns the failed operations, except for masked probes. */
  public static List<FailedOperationEntry> failures(Cluster cluster) {
    return cluster.failedOperations.stream()
        .filter(failed -> !MaskedProbes.isMasked(failed.xml()))
        .toList();
  }

  public void write() {
    List<FailedOperationEntry> failures =
        failures(view.cluster()).stream().filter(this::isSelected).toList();
    if (!failures.isEmpty()) {
      page.list(
          "Failed Resource Actions",
          failures.stream()
              .map(view.shows(Show.FAILURE_FIELDS) ? this::fields : this::sentence)
              .toList());
      XmlNode list = page.xml.add("failures");
      failures.forEach(
          failure -> attributes(failure, view, page.times).forEach(list.add("failure")::set));
    }
  }

  private boolean isSelected(FailedOperationEntry failure) {
    Set<String> resources = view.selection().resources();
    return view.selection().hasNode(failure.node())
        && (resources == null || resources.contains(resource(failure)));
  }

  private static String resource(FailedOperationEntry failure) {
    Matcher key = KEY.matcher(failure.key());
    return key.matches() ? key.group(1) : "unknown resource";
  }

  private static int state(Element entry) {
    return Integers.parse(entry.get("op-status"), 0);
  }

  private String sentence(FailedOperationEntry failure) {
    Element entry = failure.xml();
    long interval = Integers.parse(entry.get("interval")).orElse(0);
    String reason = entry.get("exit-reason", "");
    StringBuilder line = new StringBuilder(resource(failure)).append(' ');
    if (interval > 0) {
      line.append(ResultText.ofDuration(interval)).append("-interval ");
    }
    line.append(HistorySection.task(entry)).append(" on ").append(failure.node());
    if (state(entry) == 0) {
      line.append(" returned '%s'".formatted(view.exitText(HistorySection.exitCode(entry))));
      line.append(reason.isEmpty() ? "" : " (" + reason + ")");
    } else {
      line.append(" could not be executed (").append(view.stateText(state(entry)));
      line.append(reason.isEmpty() ? ")" : ": " + reason + ")");
    }
    if (entry.has("last-rc-change")) {
      line.append(" at ").append(page.times.calendar(Times.read(entry, "last-rc-change")));
    }
    long took = Integers.parse(entry.get("exec-time")).orElse(0);
    return line + (took > 0 ? " after " + ResultText.ofDuration(took) : "");
  }

  private String fields(FailedOperationEntry failure) {
    Element entry = failure.xml();
    StringBuilder line =
        new StringBuilder(
            "%s on %s '%s' (%d): call=%s, status='%s'"
                .formatted(
                    failure.key(),
                    failure.node(),
                    view.exitText(HistorySection.exitCode(entry)),
                    HistorySection.exitCode(entry),
                    entry.get("call-id", "unknown"),
                    view.stateText(state(entry))));
    if (!entry.get("exit-reason", "").isEmpty()) {
      line.append(", exitreason='").append(entry.get("exit-reason")).append('\'');
    }
    if (view.shows(Show.UNIFORM_FAILURES) && Times.read(entry, "last-rc-change") == 0) {
      return line.toString();
    }
    if (entry.has("last-rc-change")) {
      String time = page.times.calendar(Times.read(entry, "last-rc-change"));
      line.append(", last-rc-change='").append(time).append('\'');
    }
    if (entry.has("queue-time")) {
      line.append(", queued=").append(entry.get("queue-time")).append("ms");
    }
    return line + (entry.has("exec-time") ? ", exec=" + entry.get("exec-time") + "ms" : "");
  }

  /** Returns the fields of a failure, by their names in XML and JSON. */
  public static Map<String, String> attributes(
      FailedOperationEntry failure, View view, Times times) {
    Element entry = failure.xml();
    boolean uniform = view.shows(Show.UNIFORM_FAILURES);
    Map<String, String> all = new LinkedHashMap<>();
    all.put(entry.has("operation_key") || uniform ? "op_key" : "id", failure.key());
    all.put("node", failure.node());
    all.put("exitstatus", view.exitText(HistorySection.exitCode(entry)));
    all.put("exitreason", entry.get("exit-reason", uniform ? "" : "none"));
    all.put("exitcode", String.valueOf(HistorySection.exitCode(entry)));
    all.put("call", entry.get("call-id"));
    all.put("status", view.stateText(state(entry)));
    long changed = Times.read(entry, "last-rc-change");
    if (changed > 0 || uniform) {
      all.put("last-rc-change", changed > 0 ? times.iso(changed) : null);
      all.put("queued", entry.get("queue-time"));
      all.put("exec", entry.get("exec-time"));
      all.put("interval", entry.get("interval", "0"));
      all.put("task", entry.get("operation"));
    }
    all.values().removeIf(Objects::isNull);
    return all;
  }
}
