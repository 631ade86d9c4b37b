package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.rulemaker.transport.Loopback;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.NodeIdentity;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jgroups.JChannel;
import org.jgroups.protocols.pbcast.GMS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GracefulLeaveTest {
  /** A member that gets no response to its leave request waits for this time. */
  private static final int LOSS_DETECTION_MS = 60_000;

  private static final Duration TIMEOUT = Duration.ofMillis(LOSS_DETECTION_MS / 3);

  @TempDir Path dir;

  /** The coordinator sends the response once, and installs the next view without waiting for it. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void deliversLeaveResponseThatIsStillQueuedAtTheViewChange(int leaver) throws Exception {
    List<InetSocketAddress> addresses = new ArrayList<>();
    for (List<String> texts : Loopback.free(2, 1)) {
      addresses.addAll(Addresses.parse("address", texts));
    }
    NodeIdentity key = new TestKeys(dir).identity("a");
    try (TestStacks stacks = new TestStacks()) {
      List<JChannel> channels = new ArrayList<>();
      for (InetSocketAddress own : addresses) {
        String name = "n" + channels.size();
        JChannel channel =
            stacks.channel(name, own, addresses, Set.of("n0", "n1"), key, LOSS_DETECTION_MS);
        channels.add(channel.connect("leave"));
      }
      assertTimeoutPreemptively(TIMEOUT, () -> awaitView(channels));
      stacks.delayPackets(100);

      assertTimeoutPreemptively(TIMEOUT, () -> channels.get(leaver).close());
      assertTimeoutPreemptively(TIMEOUT, () -> awaitView(List.of(channels.get(1 - leaver))));
    }
  }

  /** Waits until the view of each channel has as many members as there are channels. */
  private static void awaitView(List<JChannel> channels) throws InterruptedException {
    while (channels.stream().anyMatch(channel -> !isSettled(channel, channels.size()))) {
      Thread.sleep(20);
    }
  }

  /** JGroups discards leave requests during a merge, by which a slow host may form the view. */
  private static boolean isSettled(JChannel channel, int members) {
    GMS membership = channel.stack().findProtocol(GMS.class);
    return channel.view().size() == members && !membership.isViewHandlerSuspended();
  }
}
