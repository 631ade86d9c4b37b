package io.rulemaker.controller;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Require;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The member list. Initially, each node reads the members from its own configuration file. The
 * first commit stores the list as an attribute of the CIB root, so that it is replicated and the
 * newest copy takes precedence.
 *
 * <p>A member may send messages and follow a leader. The set of members whose votes are expected
 * ({@link Voters}) is stored and changed separately.
 *
 * @param all the members by name
 * @param next the number to assign to the next new member
 * @param twoNode whether a single vote is a quorum while the cluster has two members
 */
public record Members(Map<String, MemberEntry> all, int next, boolean twoNode) {
  /**
   * The exclusive upper bound of member ranks. A member's term numbers equal its rank modulo this
   * limit, so no two members use the same term.
   */
  public static final int RANK_LIMIT = 64;

  private static final String ATTRIBUTE = "members";
  private static final String NEXT = "next=";
  private static final String TWO_NODE = "two_node";
  private static final Pattern ENTRY = Pattern.compile("([^#\\s]+)#(\\d{1,9})([+-]?)=(\\S*)");

  /** The stage of a member between being added and being removed. */
  public enum State {
    /** The member was added and does not have a vote yet. */
    NEW("+"),
    /** The member has been given a vote. */
    MEMBER(""),
    /** The member is being removed: it loses its vote, shuts down, and is then deleted. */
    REMOVED("-");

    private final String sign;

    State(String sign) {
      this.sign = sign;
    }

    private static State of(String sign) {
      return sign.equals(NEW.sign) ? NEW : sign.equals(REMOVED.sign) ? REMOVED : MEMBER;
    }
  }

  /**
   * An entry of the member list.
   *
   * @param number the member's unique number, which distinguishes its terms from those of all other
   *     current and former members
   * @param addresses the member's listen addresses, one {@code host:port} per link; empty if the
   *     bus needs none
   */
  public record MemberEntry(int number, List<String> addresses, State state) {
    public MemberEntry {
      addresses = List.copyOf(addresses);
    }

    /** Returns the positive number that identifies this member in Corosync's formats. */
    public int nodeId() {
      return number + 1;
    }

    private MemberEntry withState(State other) {
      return new MemberEntry(number, addresses, other);
    }
  }

  public Members {
    all = Collections.unmodifiableMap(new TreeMap<>(all));
  }

  /**
   * Creates the initial list from a node's configuration file. All of these members have a vote
   * from the start.
   *
   * @param addresses the addresses by member name; entries may be missing
   */
  public static Members first(
      Collection<String> names, Map<String, List<String>> addresses, boolean twoNode) {
    requireWithinLimit(names.size());
    Map<String, MemberEntry> all = new TreeMap<>();
    for (String name : new TreeSet<>(names)) {
      List<String> links = addresses.getOrDefault(name, List.of());
      all.put(name, new MemberEntry(all.size(), links, State.MEMBER));
    }
    return new Members(all, all.size(), twoNode);
  }

  /** Reads the list from the CIB root. Returns empty if there is none. */
  public static Optional<Members> of(@Nullable Element cib) {
    return cib == null ? Optional.empty() : parse(cib.get(ATTRIBUTE));
  }

  /** Parses the output of {@link #text}. Returns empty for null or malformed text. */
  public static Optional<Members> parse(@Nullable String text) {
    Map<String, MemberEntry> all = new TreeMap<>();
    int next = 0;
    boolean twoNode = false;
    for (String word : text == null ? new String[0] : text.split(" ")) {
      Matcher member = ENTRY.matcher(word);
      if (word.equals(TWO_NODE)) {
        twoNode = true;
      } else if (word.matches(NEXT + "\\d{1,9}")) {
        next = Integer.parseInt(word.substring(NEXT.length()));
      } else if (member.matches()) {
        List<String> addresses =
            member.group(4).isEmpty() ? List.of() : List.of(member.group(4).split(","));
        int number = Integer.parseInt(member.group(2));
        all.put(member.group(1), new MemberEntry(number, addresses, State.of(member.group(3))));
      } else {
        return Optional.empty();
      }
    }
    return all.isEmpty() ? Optional.empty() : Optional.of(new Members(all, next, twoNode));
  }

  /** Serializes the list as one line, for {@link #parse}. */
  public String text() {
    StringBuilder text = new StringBuilder(NEXT + next + (twoNode ? " " + TWO_NODE : ""));
    all.forEach(
        (name, member) -> {
          String links = String.join(",", member.addresses());
          text.append(" " + name + "#" + member.number() + member.state().sign + "=" + links);
        });
    return text.toString();
  }

  public void writeTo(Element cib) {
    cib.set(ATTRIBUTE, text());
  }

  public static void copy(Element from, Element to) {
    to.set(ATTRIBUTE, from.get(ATTRIBUTE));
  }

  public Set<String> names() {
    return all.keySet();
  }

  public Set<String> names(State state) {
    Set<String> names = new HashSet<>();
    all.forEach(
        (name, entry) -> {
          if (entry.state() == state) {
            names.add(name);
          }
        });
    return names;
  }

  public Map<String, List<String>> addresses() {
    return all.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().addresses()));
  }

  /**
   * Returns a copy with members added or their addresses changed.
   *
   * @param addresses the addresses of each new or changed member, by name
   * @throws Require.InvalidFieldException if there are too many members, a member is being removed,
   *     an address is used twice, or the members do not all have the same number of addresses
   */
  public Members with(Map<String, List<String>> addresses) {
    Members changed = this;
    for (var member : new TreeMap<>(addresses).entrySet()) {
      changed = changed.with(member.getKey(), member.getValue());
    }
    changed.checkAddresses();
    return changed;
  }

  private Members with(String name, List<String> addresses) {
    MemberEntry known = all.get(name);
    if (known != null && known.state() == State.REMOVED) {
      throw new Require.InvalidFieldException(
          "'" + name + "' is being removed; add it again after the removal completes");
    }
    if (known != null) {
      return withEntry(name, new MemberEntry(known.number(), addresses, known.state()), next);
    }
    requireWithinLimit(all.size() + 1);
    int number = next;
    while (isTaken(number % RANK_LIMIT)) {
      number++;
    }
    return withEntry(name, new MemberEntry(number, addresses, State.NEW), number + 1);
  }

  private static void requireWithinLimit(int members) {
    if (members > RANK_LIMIT) {
      throw new Require.InvalidFieldException(
          "a cluster can have at most %d members; add further nodes as executors"
              .formatted(RANK_LIMIT));
    }
  }

  private void checkAddresses() {
    Map<String, String> owners = new TreeMap<>();
    String first = all.keySet().iterator().next();
    int links = entry(first).addresses().size();
    for (String name : all.keySet()) {
      List<String> addresses = entry(name).addresses();
      if (addresses.size() != links) {
        throw new Require.InvalidFieldException(
            ("'%s' has %d addresses but '%s' has %d; every member needs one address per network,"
                    + " in the same order")
                .formatted(first, links, name, addresses.size()));
      }
      for (String address : addresses) {
        String owner = owners.put(address, name);
        if (owner != null) {
          throw new Require.InvalidFieldException(
              "address '%s' cannot be assigned to both '%s' and '%s'"
                  .formatted(address, owner, name));
        }
      }
    }
  }

  private MemberEntry entry(String name) {
    return requireNonNull(all.get(name), name);
  }

  private boolean isTaken(int rank) {
    return all.values().stream().anyMatch(member -> member.number() % RANK_LIMIT == rank);
  }

  public Members withTwoNode(boolean enabled) {
    return new Members(all, next, enabled);
  }

  /** Returns a member's rank, which keeps its term numbers distinct from those of other members. */
  public int rank(String name) {
    return entry(name).number() % RANK_LIMIT;
  }

  public Members withMemberRemoving(String name) {
    return withEntry(name, entry(name).withState(State.REMOVED), next);
  }

  public Members without(String name) {
    return withEntry(name, null, next);
  }

  /** Returns a copy in which each new member whose vote is committed has become a full member. */
  public Members withVotersPromoted(Voters voters) {
    Map<String, MemberEntry> others = new TreeMap<>(all);
    for (String name : names(State.NEW)) {
      if (voters.before() == null && voters.members().contains(name)) {
        others.put(name, entry(name).withState(State.MEMBER));
      }
    }
    return new Members(others, next, twoNode);
  }

  /**
   * Returns whether two-node quorum applies, in which a single vote is a quorum. Two-node quorum is
   * suspended from the moment a third member becomes a voter until the list is back to two members.
   */
  public boolean isTwoNodeQuorum() {
    return twoNode && (all.size() <= 2 || all.size() - names(State.NEW).size() <= 2);
  }

  /** Returns whether two-node quorum will apply once the pending removals are complete. */
  public boolean willBeTwoNodeQuorum() {
    return twoNode && names(State.MEMBER).size() <= 2;
  }

  /** Returns a copy with an entry added or replaced, or removed if it is null. */
  private Members withEntry(String name, @Nullable MemberEntry entry, int nextNumber) {
    Map<String, MemberEntry> copy = new TreeMap<>(all);
    copy.compute(name, (key, old) -> entry);
    return new Members(copy, nextNumber, twoNode);
  }
}
