package io.rulemaker.cib.value;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Reproduces the iteration order of a GLib hash table with string keys ({@code g_str_hash}) into
 * which keys were only inserted.
 *
 * <p>Pacemaker considers nodes in this order of their IDs, which decides its choice in two cases:
 * when nodes tie on spare capacity (PL-49.3), and when the comparison of their capacities is cyclic
 * (PL-39, PL-48). No case in the conformance corpus depends on the order, so it is tested with
 * three clusters from differential testing against {@code crm_simulate}: {@code
 * cyclic-spare-capacity}, {@code no-node-has-room} and {@code no-node-has-room-for-a-group} in
 * {@code RegressionDecisionsTest}.
 *
 * <p>The order was checked against the GLib 2.74.6 shared library, called through its public API,
 * on 1,000 random sets of up to 600 keys. GLib does not guarantee an iteration order, so Pacemaker
 * may break these ties differently with another GLib version.
 */
public final class HashOrder {
  private static final int MIN_SHIFT = 3;
  private static final int FACTOR = 11;

  /** The largest prime below each power of two, starting at 2^3. */
  private static final int[] PRIMES = {
    7, 13, 31, 61, 127, 251, 509, 1021, 2039, 4093, 8191, 16381, 32749, 65521, 131071, 262139
  };

  private final int seed;
  private final int multiplier;
  private String[] slots = new String[1 << MIN_SHIFT];
  private int prime = PRIMES[0];
  private int used;

  private HashOrder(int seed, int multiplier) {
    this.seed = seed;
    this.multiplier = multiplier;
  }

  /** Returns the keys, which must be distinct, in hash table iteration order. */
  public static List<String> of(Iterable<String> keys) {
    return new HashOrder(5381, 33).order(keys);
  }

  /** Like {@link #of}, with the hash function that matches the order of tickets in crm_ticket. */
  public static List<String> ofTickets(Iterable<String> keys) {
    return new HashOrder(0, 31).order(keys);
  }

  private List<String> order(Iterable<String> keys) {
    keys.forEach(this::add);
    return Arrays.stream(slots).filter(Objects::nonNull).toList();
  }

  private void add(String key) {
    place(key, slots);
    used++;
    if (slots.length <= used + used / 16) {
      grow();
    }
  }

  private void place(String key, String[] into) {
    int at = home(key);
    for (int step = 1; into[at] != null; step++) {
      at = at + step & into.length - 1;
    }
    into[at] = key;
  }

  private int home(String key) {
    int hash = seed;
    for (byte octet : key.getBytes(StandardCharsets.UTF_8)) {
      hash = multiplier * hash + octet;
    }
    return Integer.remainderUnsigned(hash * FACTOR, prime);
  }

  /**
   * Resizes the table and rehashes in place. Each key moves directly to its new slot, and the key
   * it displaces is moved next.
   */
  private void grow() {
    int shift = Math.max(MIN_SHIFT, 32 - Integer.numberOfLeadingZeros(used + used / 3));
    String[] old = slots;
    slots = Arrays.copyOf(old, 1 << shift);
    prime = PRIMES[Math.min(shift - MIN_SHIFT, PRIMES.length - 1)];
    boolean[] settled = new boolean[slots.length];
    for (int i = 0; i < old.length; i++) {
      if (settled[i]) {
        continue;
      }
      String next = slots[i];
      slots[i] = null;
      while (next != null) {
        int at = home(next);
        for (int step = 1; settled[at]; step++) {
          at = at + step & slots.length - 1;
        }
        settled[at] = true;
        String evicted = slots[at];
        slots[at] = next;
        next = evicted;
      }
    }
  }
}
