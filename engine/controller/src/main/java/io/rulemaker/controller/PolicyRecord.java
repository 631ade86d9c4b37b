package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records which sets of user policies worked or failed on leaders. Each set has a name derived from
 * its content. The record is stored as attributes of the CIB root, so that it is replicated and
 * available to every later leader.
 *
 * @param good the set last used for a successful decision; null for none
 * @param tried the unproven set that a leader is currently trying; null for none
 * @param triedBy the instance ID of that leader
 * @param setAside the sets that failed, newest last
 * @param undecided why a required decision could not be made; null if no decision is outstanding
 * @param unusableBy the members that cannot use the configured policies because they run a
 *     different version, each with the reason; if such a member becomes leader, it falls back to
 *     its last usable policies
 */
public record PolicyRecord(
    String good,
    String tried,
    String triedBy,
    List<SetAside> setAside,
    String undecided,
    SortedMap<String, String> unusableBy) {
  private static final String GOOD = "policies-good";
  private static final String TRIED = "policies-tried";
  private static final String TRIED_BY = "policies-tried-by";
  private static final String QUARANTINED = "policies-set-aside-";
  private static final String UNDECIDED = "undecided";
  private static final String UNUSABLE_BY = "policies-unusable-by-";

  /** The maximum number of failed sets that are recorded. */
  private static final int MAX_ENTRIES = 8;

  private static final int MAX_REASON_CHARS = 1_000;

  public static final PolicyRecord NONE =
      new PolicyRecord(null, null, null, List.of(), null, new TreeMap<>());

  public PolicyRecord {
    int size = setAside.size();
    setAside = List.copyOf(setAside.subList(Math.max(0, size - MAX_ENTRIES), size));
    undecided = undecided == null ? null : writable(undecided);
    unusableBy = Collections.unmodifiableSortedMap(new TreeMap<>(unusableBy));
  }

  /**
   * A policy set that is temporarily disabled because a decision with it failed.
   *
   * @param times how many times it has failed
   * @param untilMs when it will be retried, in ms since the Unix epoch
   * @param why a human-readable reason
   */
  public record SetAside(String policies, int times, long untilMs, String why) {
    public SetAside {
      why = writable(why);
    }

    private String text() {
      return policies + " " + times + " " + untilMs + " " + why;
    }
  }

  /** Converts a text to one short line without control characters, for storage in the CIB. */
  private static String writable(String text) {
    String line = text.replaceAll("[^\\x20-\\uD7FF\\uE000-\\uFFFD]+", " ").strip();
    return line.length() <= MAX_REASON_CHARS
        ? line
        : line.substring(0, MAX_REASON_CHARS - 3) + "...";
  }

  /** Reads the record from the CIB root. Malformed parts are treated as missing. */
  public static PolicyRecord of(Element cib) {
    List<SetAside> setAside = new ArrayList<>();
    for (int i = 0; i < MAX_ENTRIES; i++) {
      String[] parts = cib.get(QUARANTINED + i, "").split(" ", 4);
      if (parts.length == 4 && parts[1].matches("\\d{1,9}") && parts[2].matches("\\d{1,18}")) {
        setAside.add(
            new SetAside(parts[0], Integer.parseInt(parts[1]), Long.parseLong(parts[2]), parts[3]));
      }
    }
    SortedMap<String, String> unusableBy = new TreeMap<>();
    cib.forEachAttribute(
        (name, value) -> {
          if (name.startsWith(UNUSABLE_BY)) {
            unusableBy.put(name.substring(UNUSABLE_BY.length()), value);
          }
        });
    return new PolicyRecord(
        cib.get(GOOD), cib.get(TRIED), cib.get(TRIED_BY), setAside, cib.get(UNDECIDED), unusableBy);
  }

  public void writeTo(Element cib) {
    cib.set(GOOD, good).set(TRIED, tried).set(TRIED_BY, triedBy).set(UNDECIDED, undecided);
    of(cib).unusableBy.keySet().forEach(node -> cib.set(UNUSABLE_BY + node, null));
    unusableBy.forEach((node, why) -> cib.set(UNUSABLE_BY + node, why));
    for (int i = 0; i < MAX_ENTRIES; i++) {
      cib.set(QUARANTINED + i, i < setAside.size() ? setAside.get(i).text() : null);
    }
  }

  /** Returns the recorded failure of a policy set, or null if there is none. */
  public SetAside setAside(String policies) {
    return setAside.stream().filter(e -> e.policies().equals(policies)).findFirst().orElse(null);
  }

  /** Records that a leader is about to try a policy set, in case the set crashes the leader. */
  public PolicyRecord trying(String policies, String instance) {
    return new PolicyRecord(good, policies, instance, setAside, undecided, unusableBy);
  }

  /**
   * Records a successful decision with a policy set, or with only the built-in policies if null.
   */
  public PolicyRecord decided(String policies) {
    return new PolicyRecord(
        policies == null ? good : policies, null, null, without(policies), null, unusableBy);
  }

  /**
   * Clears all failures after a successful decision with the newest policy set. {@code newest} is
   * null if there are no user policies.
   */
  public PolicyRecord withFailuresCleared(String newest) {
    return new PolicyRecord(newest, null, null, List.of(), undecided, unusableBy);
  }

  /** Records that a decision with a policy set failed. */
  public PolicyRecord failed(SetAside failure) {
    List<SetAside> all = without(failure.policies());
    all.add(failure);
    return new PolicyRecord(good, null, null, all, undecided, unusableBy);
  }

  /** Records that a decision failed even with the built-in policies. */
  public PolicyRecord undecided(String why) {
    return new PolicyRecord(good, null, null, setAside, why, unusableBy);
  }

  /** Records why a member cannot use the configured policies. A null problem clears the entry. */
  public PolicyRecord usableBy(String node, String problem) {
    if (problem == null && !unusableBy.containsKey(node)) {
      return this;
    }
    SortedMap<String, String> others = new TreeMap<>(unusableBy);
    others.compute(node, (name, old) -> problem == null ? null : writable(problem));
    return new PolicyRecord(good, tried, triedBy, setAside, undecided, others);
  }

  private List<SetAside> without(String policies) {
    List<SetAside> others = new ArrayList<>(setAside);
    others.removeIf(entry -> entry.policies().equals(policies));
    return others;
  }
}
