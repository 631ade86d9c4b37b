package io.rulemaker.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.KeyList;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the request and response of a join against golden files. */
class JoinFormatTest {
  private static final Invitation.Guest GUEST =
      new Invitation.Guest("s2", "member", List.of("10.0.0.2:7800"));

  @Test
  void writesGoldenRequest() throws Exception {
    GoldenFile golden = new GoldenFile("join-request.hex");
    byte[] encoded =
        Arrays.copyOfRange(golden.bytes(), 1 + JoinCode.SECRET_BYTES, golden.bytes().length);
    PublicKey key = KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded));
    golden.assertMatches(
        InvitedHost.request(JoinCode.parse("0123-4567-89ab-cdef-ghij-klmn-opqr-stuv"), key));
  }

  @Test
  void readsAndWritesGoldenResponse() throws IOException {
    GoldenFile golden = new GoldenFile("join-response.json");
    Map<String, byte[]> files = Map.of("node.yaml", Bytes.utf8("node: s1"));
    golden.assertMatches(
        Invitation.JSON.writeValueAsBytes(new Invitation.Welcome(GUEST, 12, 7800, files, "")));
    Invitation.Welcome read = InvitedHost.parse(golden.bytes());
    assertEquals(GUEST, read.guest());
    assertArrayEquals(files.get("node.yaml"), read.files().get("node.yaml"));
  }

  @Test
  void ignoresUnknownFieldsOfResponse() throws IOException {
    String newer =
        new GoldenFile("join-response.json").text().replaceAll("(\"(role|port)\")", "\"new\":1,$1");
    assertEquals(GUEST, InvitedHost.parse(Bytes.utf8(newer)).guest());
  }

  @Test
  void previewOmitsNodeYamlAndKeepsCodeValid() throws Exception {
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (Invitation invitation = new Invitation(anyPort, 0, (guest, key) -> KeyList.EMPTY)) {
      JoinCode code = invitation.invite(GUEST, Map.of(Invitation.NODE_YAML, Bytes.utf8("secret")));

      Invitation.Welcome preview =
          invitation.respond(new ByteArrayInputStream(InvitedHost.request(code, null)));

      assertEquals(GUEST, preview.guest());
      assertEquals(Map.of(), preview.files());
      byte[] request = InvitedHost.request(code, Certificates.newKeyPair().getPublic());
      assertEquals(
          "secret",
          invitation.respond(new ByteArrayInputStream(request)).text(Invitation.NODE_YAML));
    }
  }

  @Test
  void rejectsUnknownVersionWithoutRedeemingCode() throws Exception {
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (Invitation invitation = new Invitation(anyPort, 0, (guest, key) -> KeyList.EMPTY)) {
      JoinCode code = invitation.invite(GUEST, Map.of());
      byte[] request = InvitedHost.request(code, Certificates.newKeyPair().getPublic());
      byte[] newer = request.clone();
      newer[0]++;

      Invitation.Welcome rejection = invitation.respond(new ByteArrayInputStream(newer));
      assertNull(rejection.guest());
      assertTrue(rejection.refused().startsWith("unsupported join request format 3: expected 2"));
      assertEquals(GUEST, invitation.respond(new ByteArrayInputStream(request)).guest());
    }
  }
}
