package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The members whose votes are expected, and how those are counted (L-33). They are stored as
 * attributes of the CIB root, so that they are replicated with the configuration and the newest
 * copy takes precedence.
 *
 * <p>During a change, a partition needs a quorum of both the new and the previous voters. Otherwise
 * the members that have seen the change and those that have not could both have quorum at the same
 * time.
 *
 * @param before the previous voters, kept until a quorum has stored the change; null if no change
 *     is in progress
 * @param optionsBefore the options for the previous voters; equal to {@code options} if there are
 *     none
 */
public record Voters(
    Set<String> members,
    @Nullable Set<String> before,
    QuorumOptions options,
    QuorumOptions optionsBefore) {
  private static final String NOW = "expected-voters";
  private static final String BEFORE = "expected-voters-before";
  private static final String OPTIONS = "quorum-options";
  private static final String OPTIONS_BEFORE = "quorum-options-before";
  private static final String WITNESS = "witness:";

  public Voters {
    members = Set.copyOf(members);
    before = before == null ? null : Set.copyOf(before);
    optionsBefore = before == null ? options : optionsBefore;
  }

  /** Creates voters that are not changing. */
  public static Voters of(Set<String> members, QuorumOptions options) {
    return new Voters(members, null, options, options);
  }

  /** Like {@link #read}, with the default options if the CIB has none. */
  public static Voters of(Element cib, Set<String> all) {
    return read(cib, all, QuorumOptions.DEFAULT);
  }

  /**
   * Reads the voters from the CIB root; if it lists none, all members are voters.
   *
   * @param absent the options that apply until a leader has committed some
   */
  public static Voters read(Element cib, Set<String> all, QuorumOptions absent) {
    String now = cib.get(NOW);
    String before = cib.get(BEFORE);
    return new Voters(
        now == null ? all : known(now, all),
        before == null ? null : known(before, all),
        cib.has(OPTIONS) ? QuorumOptionText.parse(cib.get(OPTIONS, "")) : absent,
        cib.has(OPTIONS_BEFORE) ? QuorumOptionText.parse(cib.get(OPTIONS_BEFORE, "")) : absent);
  }

  /** Returns the listed voters that are witnesses or are still on the member list. */
  private static Set<String> known(String names, Collection<String> all) {
    Set<String> known = new TreeSet<>(List.of(names.split(" ")));
    known.removeIf(name -> !all.contains(name) && !isWitness(name));
    return known;
  }

  /** Returns the voter name of the witness with the given identity. */
  public static String witness(String identity) {
    return WITNESS + identity;
  }

  /** Returns whether a voter name denotes a witness, which has a vote but is not a member. */
  public static boolean isWitness(String name) {
    return name.startsWith(WITNESS);
  }

  /** Returns whether a witness has a vote, or had one before the change in progress. */
  public boolean includesWitness() {
    return members.stream().anyMatch(Voters::isWitness)
        || (before != null && before.stream().anyMatch(Voters::isWitness));
  }

  /** Returns whether the voters are exactly two given members and a witness, with no change. */
  public boolean areWitnessAnd(String member, String other) {
    return before == null
        && includesWitness()
        && !member.equals(other)
        && memberNames().equals(Set.of(member, other));
  }

  /** Returns the members that have a vote, or had one before the change in progress. */
  public Set<String> memberNames() {
    Set<String> names = new TreeSet<>(members);
    names.addAll(before == null ? Set.of() : before);
    names.removeIf(Voters::isWitness);
    return names;
  }

  public static void copy(Element from, Element to) {
    List.of(NOW, BEFORE, OPTIONS, OPTIONS_BEFORE).forEach(name -> to.set(name, from.get(name)));
  }

  public void writeTo(Element cib) {
    cib.set(NOW, String.join(" ", new TreeSet<>(members)));
    cib.set(BEFORE, before == null ? null : String.join(" ", new TreeSet<>(before)));
    cib.set(OPTIONS, stored(options))
        .set(OPTIONS_BEFORE, before == null ? null : stored(optionsBefore));
  }

  private static @Nullable String stored(QuorumOptions options) {
    return options.provisional() ? null : QuorumOptionText.write(options);
  }

  /** Begins a change of the voters or their options. The change must be {@link #settled} later. */
  public Voters beginChangeTo(Collection<String> others, QuorumOptions otherOptions) {
    return new Voters(Set.copyOf(others), members, otherOptions, options);
  }

  /** Completes a voter change by dropping the previous voters. Call once a quorum has stored it. */
  public Voters settled() {
    return of(members, options);
  }
}
