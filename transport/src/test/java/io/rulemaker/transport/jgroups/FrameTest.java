package io.rulemaker.transport.jgroups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.MessageAuthenticator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the frames on direct connections against golden files. */
class FrameTest {
  private static final GoldenFile MESSAGE = new GoldenFile("jgroups-message.hex");

  @TempDir Path directory;

  @Test
  void readsAndWritesGoldenMessage() throws Exception {
    byte[] body = Bytes.utf8("hello");
    byte[] tag = authenticator("a").tag("b", DirectChannel.PURPOSE, body).orElseThrow();
    MESSAGE.assertMatches(new Frame(tag, body).bytes());

    Frame read = Frame.read(ByteBuffer.wrap(MESSAGE.bytes()));
    assertFalse(read.isAnnouncement());
    assertTrue(authenticator("b").isAuthentic("a", DirectChannel.PURPOSE, body, read.tag()));
    assertEquals("hello", new String(read.body(), UTF_8));
  }

  /** A signature is random, so the golden announcement can only be read. */
  @Test
  void readsGoldenAnnouncement() throws Exception {
    Frame read = Frame.read(ByteBuffer.wrap(new GoldenFile("jgroups-keys.hex").bytes()));
    assertTrue(read.isAnnouncement());
    byte[] list = authenticator("b").verify("a", "keys", read.body()).orElseThrow();
    assertEquals(new GoldenFile("enrolled-keys").text(), new String(list, UTF_8));
  }

  @Test
  void rejectsUnknownVersion() throws IOException {
    ByteBuffer newer = ByteBuffer.wrap(MESSAGE.bytes()).put(0, (byte) 2);
    assertThrows(UnsupportedFormatException.class, () -> Frame.read(newer));
  }

  @Test
  void readsAndWritesGoldenHeartbeat() throws Exception {
    GoldenFile golden = new GoldenFile("heartbeat.hex");
    Heartbeat request = new Heartbeat(42, 1, /* response= */ false, 1_000);
    MessageAuthenticator sender = authenticator("a");
    MessageAuthenticator receiver = authenticator("b");
    golden.assertMatches(request.datagram(sender, "b", 28).orElseThrow());

    ByteBuffer in = ByteBuffer.wrap(golden.bytes());
    assertEquals(request, Heartbeat.read(in).orElseThrow());
    byte[] tag = Bytes.rest(in);
    assertTrue(request.isAuthentic(receiver, "a", tag));
    assertFalse(request.toResponse().isAuthentic(receiver, "a", tag), "changed into a response");
    assertFalse(request.isAuthentic(sender, "b", tag), "reflected to its sender");
  }

  @Test
  void padsOnlyTheRequestOfProbe() throws Exception {
    Heartbeat request = new Heartbeat(42, 1, /* response= */ false, 1_000, 1_500);
    byte[] datagram = request.datagram(authenticator("a"), "b", 28).orElseThrow();

    assertEquals(1_472, datagram.length);
    ByteBuffer in = ByteBuffer.wrap(datagram);
    assertEquals(request, Heartbeat.read(in).orElseThrow());
    MessageAuthenticator receiver = authenticator("b");
    assertTrue(request.isAuthentic(receiver, "a", Bytes.rest(in)));
    assertEquals(71, request.toResponse().datagram(receiver, "a", 28).orElseThrow().length);
  }

  private MessageAuthenticator authenticator(String node) throws Exception {
    return new MessageAuthenticator(TestKeys.golden(node, directory));
  }
}
