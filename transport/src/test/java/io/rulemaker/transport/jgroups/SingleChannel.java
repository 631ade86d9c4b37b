package io.rulemaker.transport.jgroups;

import io.rulemaker.transport.Loopback;
import io.rulemaker.transport.TestKeys;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jgroups.JChannel;

/** Runs the production protocol stack as a cluster of one member. */
final class SingleChannel {
  private SingleChannel() {}

  static JChannel connect(Path keys, String cluster, int lossDetectionMs) throws Exception {
    List<InetSocketAddress> addresses = Addresses.parse("address", Loopback.free(1, 1).get(0));
    JChannel channel =
        JGroupsStack.channel(
            JGroupsStack.transport(addresses.get(0), new LinkFailures()),
            addresses,
            Set.of("n0"),
            new TlsSockets(new TestKeys(keys).identity("a"), (executor, socket) -> socket.close()),
            lossDetectionMs);
    channel.addAddressGenerator(() -> NodeAddress.of("n0", List.of()));
    return channel.connect(cluster);
  }
}
