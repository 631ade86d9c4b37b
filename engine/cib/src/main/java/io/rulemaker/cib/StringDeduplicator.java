package io.rulemaker.cib;

/**
 * A fixed-size cache that deduplicates equal strings occurring close together. A status section may
 * repeat the same user, version, node and digest a hundred thousand times.
 */
final class StringDeduplicator {
  private static final int SLOTS = 1 << 14;
  private static final int MAX_LENGTH = 128;

  private final String[] slots = new String[SLOTS];

  /** Returns an equal string from the cache or, if there is none, the argument itself. */
  String of(String text) {
    if (text.length() > MAX_LENGTH) {
      return text;
    }
    int hash = text.hashCode();
    int slot = (hash ^ (hash >>> 16)) & (SLOTS - 1);
    String known = slots[slot];
    if (text.equals(known)) {
      return known;
    }
    slots[slot] = text;
    return text;
  }
}
