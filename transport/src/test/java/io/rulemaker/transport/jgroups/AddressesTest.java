package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the check for loopback addresses. Debian writes {@code 127.0.1.1 web1} into /etc/hosts, and
 * no other host can reach web1 at that address.
 */
class AddressesTest {
  private static void check(String own, String peer) throws LinkException {
    List<InetSocketAddress> ours = Addresses.parse("address", List.of(own));
    Addresses.requireSameNetwork("web1", ours, "web2", Addresses.parse("address", List.of(peer)));
  }

  @Test
  void rejectsMixOfLoopbackAndRemoteAddresses() {
    LinkException refused =
        assertThrows(LinkException.class, () -> check("127.0.1.1:7800", "10.0.0.2:7800"));
    assertTrue(
        refused.getMessage().contains("'web1' resolves to '127.0.1.1"), refused.getMessage());
    assertTrue(refused.getMessage().contains("/etc/hosts"), refused.getMessage());
    assertThrows(LinkException.class, () -> check("10.0.0.1:7800", "127.0.0.1:7800"));
  }

  @Test
  void acceptsAddressesThatAreAllRemoteOrAllLoopback() {
    assertDoesNotThrow(() -> check("10.0.0.1:7800", "10.0.0.2:7800"));
    assertDoesNotThrow(() -> check("127.0.0.1:7800", "127.0.0.1:7801"));
  }

  @Test
  void unresolvedPeerIsAcceptedUnlessOwnNameResolvesToLoopback() throws LinkException {
    List<InetSocketAddress> peer = List.of(InetSocketAddress.createUnresolved("web2", 7800));
    Addresses.requireSameNetwork(
        "web1", Addresses.resolvable(List.of("10.0.0.1:7800")), "web2", peer);
    List<InetSocketAddress> local = Addresses.resolvable(List.of("localhost:7800"));
    assertTrue(
        assertThrows(
                LinkException.class,
                () -> Addresses.requireSameNetwork("web1", local, "web2", peer))
            .isTemporary());
  }
}
