package io.rulemaker.transport.identity;

import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.controller.Members;
import io.rulemaker.transport.identity.EnrolledKey.State;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The enrolled public keys of a cluster, by node. Merging lists keeps the later entry of each node,
 * so all hosts reach the same list in whatever order they exchange their copies, and an outdated
 * copy never restores a revoked key.
 */
public record KeyList(Map<String, EnrolledKey> entries) {
  public static final KeyList EMPTY = new KeyList(Map.of());

  public KeyList {
    entries = Collections.unmodifiableMap(new TreeMap<>(entries));
  }

  /** Parses the output of {@link #text}; throws {@link IllegalArgumentException} otherwise. */
  public static KeyList parse(String text) throws UnsupportedFormatException {
    List<EnrolledKey> parsed = new ArrayList<>();
    for (String line : text.lines().toList()) {
      parsed.add(EnrolledKey.parse(line));
    }
    return EMPTY.merge(parsed.stream());
  }

  /** Returns one line for each node. */
  public String text() {
    return stream().map(entry -> entry + "\n").collect(Collectors.joining());
  }

  public Stream<EnrolledKey> stream() {
    return entries.values().stream();
  }

  /** Returns the entry of a node, even if it is revoked. */
  public Optional<EnrolledKey> find(String node) {
    return Optional.ofNullable(entries.get(node));
  }

  /**
   * Returns the current entry of a node that was admitted earlier; empty if it no longer has
   * access.
   */
  public Optional<EnrolledKey> successorOf(EnrolledKey earlier) {
    return find(earlier.node())
        .filter(EnrolledKey::isValid)
        .filter(now -> now.enrollment() == earlier.enrollment() || now.key().equals(earlier.key()));
  }

  /** Returns the ID of the cluster; empty if the list is empty. */
  public Optional<String> cluster() {
    return stream().findFirst().map(entry -> entry.key().cluster());
  }

  /** Returns a list with the later entry of each node. Ignores entries of other clusters. */
  public KeyList merge(Stream<EnrolledKey> others) {
    Map<String, EnrolledKey> merged = new HashMap<>(entries);
    Optional<String> cluster = cluster();
    others
        .filter(entry -> !entry.equals(entries.get(entry.node())))
        .filter(entry -> cluster.map(entry.key().cluster()::equals).orElse(true))
        .forEach(
            entry ->
                merged.merge(entry.node(), entry, BinaryOperator.maxBy(EnrolledKey.PRECEDENCE)));
    return merged.equals(entries) ? this : new KeyList(merged);
  }

  /**
   * Enrolls a key, replacing any earlier key of its node. The enrollment number is derived from the
   * current time, so that it also supersedes entries that are missing from this list.
   */
  public KeyList enroll(PublicNodeKey key, int memberNumber) {
    return enroll(key, memberNumber, System.currentTimeMillis());
  }

  /**
   * Enrolls a key with the lowest enrollment number that supersedes the node's entry in this list.
   */
  public KeyList enrollLocally(PublicNodeKey key, int memberNumber) {
    return enroll(key, memberNumber, 0);
  }

  private KeyList enroll(PublicNodeKey key, int memberNumber, long minimum) {
    long next = find(key.node()).map(known -> known.enrollment() + 1).orElse(0L);
    Instant expires = Instant.now().plus(NodeKey.VALIDITY);
    return merge(
        Stream.of(
            new EnrolledKey(key, Math.max(next, minimum), 0, memberNumber, State.VALID, expires)));
  }

  /** Applies the renewals in a node's certificate chain, newest first. */
  public KeyList renew(String node, List<X509Certificate> chain) {
    return merge(find(node).map(entry -> entry.renewedBy(chain)).stream());
  }

  /** Asks every node to replace its key. */
  public KeyList rotate() {
    return advance(EnrolledKey::isValid, State.ROTATING);
  }

  public KeyList revoke(Predicate<EnrolledKey> which) {
    return advance(which, State.REVOKED);
  }

  /**
   * Revokes the keys of the members that were removed from a member list, and of the executors that
   * have the name of a member.
   */
  public KeyList revokeRemoved(Members members) {
    return advance(entry -> entry.isRemovedFrom(members), State.REMOVED)
        .revoke(entry -> entry.isDisplacedIn(members));
  }

  private KeyList advance(Predicate<EnrolledKey> which, State state) {
    return merge(stream().filter(which).map(entry -> entry.with(state)));
  }
}
