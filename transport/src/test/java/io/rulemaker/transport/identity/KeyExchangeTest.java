package io.rulemaker.transport.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Members;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.TestKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests renewal, rotation and revocation among nodes whose clocks and messages the test controls.
 */
class KeyExchangeTest {
  private static final byte[] BODY = Bytes.utf8("an action");

  private TestKeys keys;
  private long nowNs;
  private Node a;
  private Node b;
  private Node c;

  private final class Node {
    final String name;
    final NodeIdentity identity;
    final MessageAuthenticator authenticator;
    final KeyExchange exchange;

    Node(String name) throws IOException {
      this.name = name;
      this.identity = new NodeIdentity(keys.files(name), () -> nowNs);
      this.authenticator = new MessageAuthenticator(identity);
      this.exchange = new KeyExchange(identity, authenticator);
    }

    void announceTo(Node... others) {
      exchange.poll(Instant.now());
      Stream.of(others).forEach(other -> other.exchange.receive(name, exchange.announcement()));
    }

    void renew() {
      exchange.poll(Instant.now().plus(Duration.ofDays(11)));
    }

    byte[] tag(Node to) {
      return authenticator.tag(to.name, "test", BODY).orElse(new byte[0]);
    }

    boolean accepts(String sender, byte[] tag) {
      return authenticator.isAuthentic(sender, "test", BODY, tag);
    }

    boolean accepts(Node sender) {
      return accepts(sender.name, sender.tag(this));
    }

    void admit(Node peer) throws CertificateException {
      identity.admit(peer.identity.key().chain().toArray(X509Certificate[]::new));
    }
  }

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    keys = new TestKeys(directory);
    a = new Node("a");
    b = new Node("b");
    c = new Node("c");
  }

  private void endOverlap() {
    nowNs += NodeIdentity.OVERLAP.toNanos() + 1;
  }

  @Test
  void tagAuthenticatesSenderReceiverAndContent() throws IOException {
    Node x = new Node("x");
    assertTrue(a.accepts(x));
    assertFalse(a.accepts("b", x.tag(a)), "another sender");
    assertFalse(b.accepts("x", x.tag(a)), "another receiver");
    assertFalse(x.accepts("a", x.tag(a)), "reflected");
    assertFalse(a.authenticator.isAuthentic("x", "test", new byte[1], x.tag(a)));
    assertFalse(a.accepts("x", new byte[3]));
  }

  @Test
  void shortTagNeverCausesTheVerificationOfCertificates() {
    b.renew();

    assertFalse(a.authenticator.isAuthenticShortTag("b", "test", BODY, b.tag(a)));
    assertNotEquals(b.identity.key().publicKey(), a.identity.list().find("b").orElseThrow().key());

    b.announceTo(a);
    byte[] tag = b.authenticator.shortTag("a", "test", BODY).orElseThrow();
    assertTrue(a.authenticator.isAuthenticShortTag("b", "test", BODY, tag));
  }

  @Test
  void executorAnnouncesNothingUntilItRenewsItsKey() throws IOException {
    Node x = new Node("x");
    assertTrue(a.exchange.poll(Instant.now()).isPresent());
    assertTrue(x.exchange.poll(Instant.now()).isEmpty());

    a.exchange.receive("x", x.exchange.poll(Instant.now().plus(Duration.ofDays(11))).orElseThrow());

    assertEquals(x.identity.key().publicKey(), a.identity.list().find("x").orElseThrow().key());
  }

  @Test
  void renewsOnlyAnOldCertificateAndStoresTheNewKey() throws IOException {
    PublicNodeKey first = a.identity.key().publicKey();
    a.exchange.poll(Instant.now().plus(Duration.ofDays(9)));
    assertEquals(first, a.identity.key().publicKey());

    a.renew();

    NodeKey stored = NodeKey.read(keys.of("a"));
    assertNotEquals(first, stored.publicKey());
    assertEquals(a.identity.key().publicKey(), stored.publicKey());
    Date start = stored.certificate().getNotBefore();
    assertEquals(
        start.toInstant().plus(Duration.ofDays(30)),
        stored.certificate().getNotAfter().toInstant());
  }

  @Test
  void renewalInvalidatesOldKeyWithoutLosingMessages() throws IOException {
    Node thief = new Node("a");
    byte[] inTransit = a.tag(b);

    a.renew();

    assertTrue(a.accepts(b), "b still uses the old key of a");
    assertTrue(b.accepts(a), "b has not received an announcement");
    assertTrue(b.accepts("a", inTransit));
    endOverlap();
    assertTrue(b.accepts(a) && a.accepts(b));
    assertFalse(b.accepts(thief));
    thief.renew();
    assertThrows(CertificateException.class, () -> b.admit(thief));
  }

  @Test
  void rotationReachesNodeThatWasDown() throws IOException {
    KeyList before = a.identity.list();
    for (int round = 0; round < 3; round++) {
      keys.files("a").update(KeyList::rotate);
      a.announceTo(b);
      b.announceTo(a);
      endOverlap();
    }
    assertFalse(c.accepts(a));

    a.announceTo(c);
    c.announceTo(a, b);

    endOverlap();
    assertTrue(c.accepts(a) && c.accepts(b) && a.accepts(c) && b.accepts(c));
    for (String node : List.of("a", "b", "c")) {
      EnrolledKey now = a.identity.list().find(node).orElseThrow();
      assertEquals(EnrolledKey.State.VALID, now.state());
      assertNotEquals(before.find(node).orElseThrow().key(), now.key());
    }
  }

  @Test
  void memberRemovalPropagatesAndCannotBeUndoneByStaleKeys() throws IOException {
    keys.remove("a", "c");
    c.renew();
    c.announceTo(b);
    a.announceTo();
    assertTrue(b.accepts(c), "b was down during the removal");

    b.announceTo(a);
    a.announceTo(b, c);
    b.announceTo();

    assertTrue(c.identity.isRemoved());
    assertFalse(b.identity.isRemoved());
    for (Node member : List.of(a, b, new Node("a"), new Node("b"))) {
      assertFalse(member.accepts(c), member.name);
      assertThrows(CertificateException.class, () -> member.admit(c));
      assertEquals(Optional.empty(), member.authenticator.secretTo("c"));
    }
  }

  @Test
  void onlyValidMembersCanEnrollOrRevoke() throws IOException {
    keys.remove("a", "c");
    a.announceTo();
    KeyList before = a.identity.list();
    PublicNodeKey ghost =
        NodeKey.create(before.cluster().orElseThrow(), "ghost", Certificates.newKeyPair())
            .publicKey();
    KeyList forged = before.revoke(entry -> entry.node().equals("b")).enroll(ghost, 9);
    byte[] body = Bytes.utf8(forged.text());

    a.exchange.receive("c", c.authenticator.sign("keys", body));
    a.exchange.receive("x", new Node("x").authenticator.sign("keys", body));
    a.exchange.receive("b", new Node("x").authenticator.sign("keys", body));
    assertEquals(before, a.identity.list());

    a.exchange.receive("d", new Node("d").authenticator.sign("keys", body));
    assertTrue(a.identity.isMember("ghost"));
  }

  @Test
  void outdatedMemberListDoesNotRevokeReplacementHost() {
    Members first = Members.first(List.of("a", "b", "c", "d"), Map.of(), false);
    Members replaced = first.without("c").with(Map.of("c", List.of()));
    KeyList old = a.identity.list();
    PublicNodeKey key =
        NodeKey.create(old.cluster().orElseThrow(), "c", Certificates.newKeyPair()).publicKey();
    KeyList current = old.enroll(key, replaced.all().get("c").number());

    assertFalse(old.revokeRemoved(replaced).find("c").orElseThrow().isValid());
    for (Members known : List.of(first, first.without("c"), replaced)) {
      assertEquals(current, current.revokeRemoved(known).merge(old.revokeRemoved(known).stream()));
    }
  }

  @Test
  void executorKeyIsRevokedWhenItsNameBecomesAMember() {
    Members members = Members.first(List.of("a", "b", "c", "d", "x"), Map.of(), false);
    KeyList list = a.identity.list();

    assertEquals(list.revoke(entry -> entry.node().equals("x")), list.revokeRemoved(members));
    assertEquals(list, list.revokeRemoved(members.withMemberRemoving("x")), "an outdated list");
  }

  @Test
  void mergeIgnoresEarlyExpiryCausedByWrongClock() {
    EnrolledKey right = a.identity.list().find("b").orElseThrow();
    Instant past = Instant.parse("1970-02-01T00:00:00Z");
    EnrolledKey wrong = new EnrolledKey(right.key(), 0, 0, 1, right.state(), past);

    assertEquals(List.of(right), KeyList.EMPTY.merge(Stream.of(right, wrong)).stream().toList());
    assertEquals(List.of(right), KeyList.EMPTY.merge(Stream.of(wrong, right)).stream().toList());
  }

  @Test
  void ignoresKeyRenewalInMessageAddressedToAnotherNode() {
    KeyList before = b.identity.list();
    a.renew();

    assertFalse(b.accepts("a", a.tag(c)));

    assertEquals(before, b.identity.list());
  }

  @Test
  void revokedNodeReturnsWhenItIsEnrolledAgain() throws Exception {
    keys.files("a").update(list -> list.revoke(entry -> entry.node().equals("c")));
    a.announceTo(b, c);
    PublicNodeKey shown = c.identity.key().publicKey();
    c.renew();
    assertThrows(CertificateException.class, () -> b.admit(c));
    assertFalse(c.identity.isRemoved());

    keys.files("a").update(list -> list.enroll(shown, 2));
    a.announceTo(b, c);

    b.admit(c);
    assertTrue(b.accepts(c) && c.accepts(b));
  }

  @Test
  void learnsRenewalFromAnnouncementOfExecutor() throws IOException {
    Node x = new Node("x");
    x.renew();
    endOverlap();
    assertFalse(a.accepts(x));

    x.announceTo(a);

    assertTrue(a.accepts(x));
  }
}
