package io.rulemaker.transport.jgroups;

import java.util.ArrayList;
import java.util.List;

/**
 * Measures the largest packet that reaches one peer on one link, in order to report an MTU black
 * hole. TCP connections avoid it with a {@link io.rulemaker.transport.SegmentLimit}.
 *
 * <p>A search begins with one packet of the interface's MTU, and ends if such a packet is answered.
 * Until then, each round also tries smaller sizes. Sizes are those of IP packets, in bytes.
 */
final class PathMtu {
  /** The size that every IPv4 path can carry without fragments in practice. */
  private static final int MIN_BYTES = 552;

  private static final int ROUNDS_BETWEEN_SEARCHES = 40;

  /** Enough to find any size exactly, and to rule out random loss of the full-size packets. */
  private static final int ROUNDS_PER_SEARCH = 14;

  private int limitBytes;
  private int fullBytes;
  private int largestBytes;
  private int idleRounds;
  private int answeredRounds;
  private boolean searching;
  private boolean answered;

  /** Returns the path MTU if it is below the MTU of the interface, and otherwise 0. */
  int limitBytes() {
    return limitBytes;
  }

  /** Begins the next search in the next round. */
  void searchNow() {
    idleRounds = 0;
  }

  /** Returns the sizes to probe in the next heartbeat round. */
  List<Integer> nextRound(int interfaceMtu) {
    if (answered && ++answeredRounds == ROUNDS_PER_SEARCH) {
      finish(largestBytes);
    }
    answered = false;
    if (interfaceMtu <= MIN_BYTES || (!searching && idleRounds-- > 0)) {
      return List.of();
    }
    fullBytes = interfaceMtu;
    if (!searching) {
      searching = true;
      largestBytes = MIN_BYTES;
      return List.of(fullBytes);
    }
    // The largest size that passes halves the distance to the limit, or better.
    List<Integer> sizes = new ArrayList<>(List.of(Math.min(largestBytes, fullBytes)));
    for (int step = fullBytes - largestBytes; step > 0; step /= 2) {
      sizes.add(largestBytes + step);
    }
    return sizes;
  }

  /** Records that the peer has answered a probe. */
  void confirm(int bytes) {
    if (bytes >= fullBytes) {
      finish(0);
    } else if (searching) {
      answered = true;
      largestBytes = Math.max(largestBytes, bytes);
    }
  }

  private void finish(int resultBytes) {
    limitBytes = resultBytes;
    searching = false;
    answered = false;
    answeredRounds = 0;
    idleRounds = ROUNDS_BETWEEN_SEARCHES;
  }
}
