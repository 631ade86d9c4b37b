package io.rulemaker.scheduler.policy;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.PercentEncoding;
import io.rulemaker.rules.PolicySource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The state of the custom policies. It is stored as attributes of the CIB root, so that it is
 * replicated and survives leader changes and restarts.
 *
 * @param disabled the files that failed, oldest first
 * @param report the report of the last successful decision, plus the last bans of disabled files
 * @param undecided why a required decision could not be made; null if no decision is outstanding
 * @param unusableBy the members that cannot read or compile a policy, each with the reason
 */
public record PolicyRecord(
    List<DisabledPolicy> disabled,
    PolicyReport report,
    String undecided,
    SortedMap<String, String> unusableBy) {
  private static final String DISABLED = "policy-disabled-";
  private static final String BANS = "policy-bans-";
  private static final String CONFLICT = "policy-conflict-";
  private static final String UNSAFE_RULE = "policy-unsafe-rule-";
  private static final String UNDECIDED = "undecided";
  private static final String UNUSABLE_BY = "policies-unusable-by-";

  private static final int MAX_LINE_CHARS = 1_000;

  public static final PolicyRecord NONE =
      new PolicyRecord(List.of(), PolicyReport.NONE, null, new TreeMap<>());

  public PolicyRecord {
    disabled = List.copyOf(disabled);
    undecided = undecided == null ? null : oneLine(undecided);
    unusableBy = Collections.unmodifiableSortedMap(new TreeMap<>(unusableBy));
  }

  /** Converts a text to one short line without control characters, for storage in the CIB. */
  static String oneLine(String text) {
    String line = text.replaceAll("[^\\x20-\\uD7FF\\uE000-\\uFFFD]+", " ").strip();
    return line.length() <= MAX_LINE_CHARS ? line : line.substring(0, MAX_LINE_CHARS - 3) + "...";
  }

  /** Reads the record from the CIB root, which may be null. Malformed parts are skipped. */
  public static PolicyRecord of(Element cib) {
    if (cib == null) {
      return NONE;
    }
    List<DisabledPolicy> disabled = new ArrayList<>();
    for (String[] parts : readFields(cib, DISABLED, 4)) {
      boolean local = Boolean.parseBoolean(parts[2]);
      disabled.add(new DisabledPolicy(PercentEncoding.decode(parts[0]), parts[1], local, parts[3]));
    }
    Map<String, String> bans = new HashMap<>();
    readFields(cib, BANS, 2).forEach(parts -> bans.put(PercentEncoding.decode(parts[0]), parts[1]));
    SortedMap<String, String> unusableBy = new TreeMap<>();
    cib.forEachAttribute(
        (name, value) -> {
          if (name.startsWith(UNUSABLE_BY)) {
            unusableBy.put(name.substring(UNUSABLE_BY.length()), value);
          }
        });
    PolicyReport report = new PolicyReport(bans, read(cib, CONFLICT), read(cib, UNSAFE_RULE));
    return new PolicyRecord(disabled, report, cib.get(UNDECIDED), unusableBy);
  }

  private static List<String[]> readFields(Element cib, String prefix, int count) {
    return read(cib, prefix).stream()
        .map(value -> value.split(" ", count))
        .filter(parts -> parts.length == count)
        .toList();
  }

  private static List<String> read(Element cib, String prefix) {
    List<String> values = new ArrayList<>();
    while (cib.has(prefix + values.size())) {
      values.add(cib.get(prefix + values.size()));
    }
    return values;
  }

  /** Writes this record to the attributes of a CIB root, replacing any previous record. */
  public void writeTo(Element cib) {
    write(
        cib,
        DISABLED,
        disabled.stream()
            .map(each -> fields(each.file(), each.digest(), "" + each.local(), each.reason()))
            .toList());
    List<String> bans = new ArrayList<>();
    new TreeMap<>(report.bans()).forEach((file, text) -> bans.add(fields(file, text)));
    write(cib, BANS, bans);
    write(cib, CONFLICT, report.conflicts());
    write(cib, UNSAFE_RULE, report.unsafeRules());
    cib.set(UNDECIDED, undecided);
    of(cib).unusableBy.keySet().forEach(node -> cib.set(UNUSABLE_BY + node, null));
    unusableBy.forEach((node, why) -> cib.set(UNUSABLE_BY + node, why));
  }

  private static String fields(String file, String... others) {
    return PercentEncoding.encode(file, " ,:") + " " + String.join(" ", others);
  }

  private static void write(Element cib, String prefix, List<String> values) {
    for (int i = 0; i < values.size() || cib.has(prefix + i); i++) {
      cib.set(prefix + i, i < values.size() ? values.get(i) : null);
    }
  }

  /** Returns the entry for a file, or empty if the file is not disabled. */
  public Optional<DisabledPolicy> disabled(String file) {
    return disabled.stream().filter(each -> each.file().equals(file)).findFirst();
  }

  /** Returns the sources that are not disabled. A new version of a disabled file is enabled. */
  public List<PolicySource> enabled(List<PolicySource> sources) {
    return sources.stream()
        .filter(source -> disabled.stream().noneMatch(each -> each.disables(source)))
        .toList();
  }

  /** Returns a copy in which a file is disabled, replacing any earlier entry for that file. */
  public PolicyRecord with(DisabledPolicy policy) {
    List<DisabledPolicy> all = new ArrayList<>(disabled);
    all.removeIf(each -> each.file().equals(policy.file()));
    all.add(policy);
    return new PolicyRecord(all, report, undecided, unusableBy);
  }

  /** Returns a copy with only the entries and bans of the files that match the predicate. */
  public PolicyRecord retain(Predicate<String> file) {
    Map<String, String> bans = new HashMap<>(report.bans());
    bans.keySet().removeIf(file.negate());
    List<DisabledPolicy> kept = disabled.stream().filter(each -> file.test(each.file())).toList();
    return new PolicyRecord(kept, report.withBans(bans), undecided, unusableBy);
  }

  /** Returns a copy without the failures and bans of the policies that files replace by name. */
  public PolicyRecord withoutReplaced(List<PolicySource> files) {
    return retain(file -> !PolicySource.replaces(files, file));
  }

  /** Returns the part of the record that affects decisions: the disabled files and their bans. */
  public PolicyRecord schedulerInput() {
    Map<String, String> bans = retain(file -> disabled(file).isPresent()).report.bans();
    return new PolicyRecord(disabled, PolicyReport.NONE.withBans(bans), null, new TreeMap<>());
  }

  /**
   * Returns a copy that records a successful decision.
   *
   * @param files the policy files that the decision used; they are no longer marked as disabled
   * @param latest the report of the decision
   */
  public PolicyRecord decided(Collection<String> files, PolicyReport latest) {
    PolicyRecord others = retain(file -> !files.contains(file));
    Map<String, String> bans = new HashMap<>(others.report.bans());
    bans.putAll(latest.bans());
    return new PolicyRecord(others.disabled, latest.withBans(bans), null, unusableBy);
  }

  /** Returns a copy that records why a decision failed even with only the built-in policies. */
  public PolicyRecord undecided(String why) {
    return new PolicyRecord(disabled, report, why, unusableBy);
  }

  /** Returns a copy that records why a member cannot use a policy; null clears the entry. */
  public PolicyRecord usableBy(String node, String problem) {
    if (problem == null && !unusableBy.containsKey(node)) {
      return this;
    }
    SortedMap<String, String> others = new TreeMap<>(unusableBy);
    others.compute(node, (name, old) -> problem == null ? null : oneLine(problem));
    return new PolicyRecord(disabled, report, undecided, others);
  }
}
