package io.rulemaker.node.upgrade;

import io.rulemaker.admin.status.ClusterReleases;
import io.rulemaker.common.release.HostReleases;
import io.rulemaker.common.release.WitnessReleases;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.MemberInput;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the releases of this node and of the witness in the status. It sends them again after each
 * change of the membership, which may have cleared them, instead of polling the status.
 */
final class ReleaseReporter {
  /** The leader clears the attributes of a node when it admits it, after the view has changed. */
  private static final List<Long> REPETITIONS = List.of(0L, 2L, 5L, 15L);

  private static final long REFRESH_TICKS = 300;

  private final String node;
  private final Consumer<MemberInput> member;
  private final Map<String, String> reported = new HashMap<>();
  private final AtomicLong ticksSinceChange = new AtomicLong();

  ReleaseReporter(String node, Consumer<MemberInput> member) {
    this.node = node;
    this.member = member;
  }

  /** Can be called on any thread. */
  void onMembershipChanged() {
    ticksSinceChange.set(0);
  }

  /** Call once per second, on one thread. */
  void report(HostReleases own, Optional<WitnessReleases> witness) {
    long ticks = ticksSinceChange.getAndIncrement();
    boolean repeat = REPETITIONS.contains(ticks) || ticks % REFRESH_TICKS == 0;
    send(ClusterReleases.ATTRIBUTE, own.text(), repeat);
    send(
        ClusterReleases.WITNESS_ATTRIBUTE, witness.map(WitnessReleases::text).orElse(null), repeat);
  }

  private void send(String name, @Nullable String value, boolean repeat) {
    if (!Objects.equals(reported.put(name, value), value) || (repeat && value != null)) {
      member.accept(
          new MemberInput.LocalEvent(new Event.AttributeChanged(node, name, value, true)));
    }
  }
}
