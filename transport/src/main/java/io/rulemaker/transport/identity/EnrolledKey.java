package io.rulemaker.transport.identity;

import io.rulemaker.cib.value.FormatVersion;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.controller.Members;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of the {@link KeyList}.
 *
 * @param enrollment increases each time an operator enrolls a node of this name
 * @param generation the number of renewals since the enrollment
 * @param memberNumber the node's number in the member list, or {@link #EXECUTOR}
 */
public record EnrolledKey(
    PublicNodeKey key,
    long enrollment,
    long generation,
    int memberNumber,
    State state,
    Instant expires) {
  public static final int EXECUTOR = -1;

  /** Each entry begins with the version, because the witness receives entries one at a time. */
  private static final FormatVersion FORMAT = new FormatVersion("key list", 1);

  private static final Pattern LINE =
      Pattern.compile("\\d+ \\S+ \\d{1,18} \\d{1,18} (-1|\\d{1,9}) [A-Z]+ -?\\d{1,12}");

  /**
   * Orders the entries of one node, so that all hosts choose the same one. No renewal supersedes a
   * revocation; only a new enrollment does. The later expiry wins, because a host whose clock is
   * behind records too early a date.
   */
  static final Comparator<EnrolledKey> PRECEDENCE =
      Comparator.comparingLong(EnrolledKey::enrollment)
          .thenComparing(entry -> !entry.isValid())
          .thenComparingLong(EnrolledKey::generation)
          .thenComparing(EnrolledKey::state)
          .thenComparing(EnrolledKey::expires)
          .thenComparing(EnrolledKey::toString);

  /**
   * The state of a key. For a given enrollment and generation, a key never returns to an earlier
   * state.
   */
  public enum State {
    VALID,
    /** The key is valid, but the node must replace it. */
    ROTATING,
    /** An operator revoked the key, or it expired. */
    REVOKED,
    /** The node was removed from the member list. */
    REMOVED
  }

  public String node() {
    return key.node();
  }

  public boolean isValid() {
    return state == State.VALID || state == State.ROTATING;
  }

  public boolean isMember() {
    return memberNumber != EXECUTOR;
  }

  EnrolledKey with(State other) {
    return new EnrolledKey(key, enrollment, generation, memberNumber, other, expires);
  }

  /** Follows a certificate chain, newest first, from this key to its latest successor. */
  EnrolledKey renewedBy(List<X509Certificate> chain) {
    EnrolledKey latest = this;
    for (int i = Math.min(chain.size(), NodeKey.MAX_CHAIN_LENGTH) - 1; i >= 0 && isValid(); i--) {
      PublicNodeKey next = latest.key.successorIn(chain.get(i)).orElse(null);
      if (next != null) {
        // A node sets the validity period of its own certificate, so cap the lifetime that it can
        // claim.
        Instant limit = Instant.now().plus(NodeKey.VALIDITY).plus(Duration.ofDays(1));
        Instant expiry = Collections.min(List.of(chain.get(i).getNotAfter().toInstant(), limit));
        latest =
            new EnrolledKey(
                next, enrollment, latest.generation + 1, memberNumber, State.VALID, expiry);
      }
    }
    return latest;
  }

  /**
   * Returns whether a member list proves that this member was removed. Member numbers are never
   * reused, so an outdated list cannot revoke a node that was added or replaced later.
   */
  boolean isRemovedFrom(Members members) {
    Members.MemberEntry listed = members.all().get(node());
    return isMember()
        && memberNumber < members.next()
        && (listed == null || listed.number() > memberNumber);
  }

  /** Returns whether this is the key of an executor whose name now belongs to a member. */
  boolean isDisplacedIn(Members members) {
    Members.MemberEntry listed = members.all().get(node());
    return !isMember() && listed != null && listed.state() != Members.State.REMOVED;
  }

  /** Parses the output of {@link #toString}; throws {@link IllegalArgumentException} otherwise. */
  static EnrolledKey parse(String line) throws UnsupportedFormatException {
    String[] words = line.split(" ", -1);
    FORMAT.check(words[0]);
    if (!LINE.matcher(line).matches()) {
      throw new IllegalArgumentException("malformed entry");
    }
    return new EnrolledKey(
        PublicNodeKey.parse(words[1])
            .orElseThrow(() -> new IllegalArgumentException("malformed key")),
        Long.parseLong(words[2]),
        Long.parseLong(words[3]),
        Integer.parseInt(words[4]),
        State.valueOf(words[5]),
        Instant.ofEpochSecond(Long.parseLong(words[6])));
  }

  @Override
  public String toString() {
    return Stream.of(
            FORMAT.number(),
            key,
            enrollment,
            generation,
            memberNumber,
            state,
            expires.getEpochSecond())
        .map(String::valueOf)
        .collect(Collectors.joining(" "));
  }
}
