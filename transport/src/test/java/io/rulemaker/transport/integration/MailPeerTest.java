package io.rulemaker.transport.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.integration.Integration;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.PeerServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests mail against Exim, which only queues what it accepts. */
class MailPeerTest extends PeerTest {
  private static final String OPS = "ops@example.org";

  private String smtp;
  private String smtps;

  MailPeerTest() {
    super(Integration.Kind.MAIL);
  }

  private void startExim(boolean offersTls) throws Exception {
    int[] ports = FreePorts.some(2);
    smtp = "127.0.0.1:" + ports[0];
    smtps = "smtps://127.0.0.1:" + ports[1];
    Path spool = Files.createDirectory(directory.resolve("spool"));
    Files.setPosixFilePermissions(spool, PosixFilePermissions.fromString("rwxrwxrwx"));
    String configuration =
        """
        primary_hostname = relay.example.org
        keep_environment =
        spool_directory = %1$s
        log_file_path = %1$s/%%slog
        pid_file_path = %1$s/pid
        local_interfaces = 127.0.0.1.%2$d : 127.0.0.1.%3$d
        tls_on_connect_ports = %3$d
        tls_certificate = %4$s
        tls_privatekey = %5$s
        tls_advertise_hosts = %6$s
        queue_only
        message_size_limit = 10K
        acl_smtp_rcpt = recipient
        begin acl
        recipient:
          deny local_parts = nobody
          defer local_parts = greylisted
          accept
        begin authenticators
        plain:
          driver = plaintext
          public_name = PLAIN
          server_prompts = :
          server_condition = ${if eq{$auth3}{right}}
        """
            .formatted(
                spool,
                ports[0],
                ports[1],
                authority.certificate(),
                authority.key(),
                offersTls ? "*" : "");
    Path file = Files.writeString(directory.resolve("exim.conf"), configuration);
    server = new PeerServer(directory, ports[0], "/usr/sbin/exim4", "-C", file.toString(), "-bdf");
  }

  private static String[] mail(String address, String to, String... more) {
    return Stream.concat(
            Stream.of("server", address, "from", "cluster@example.org", "to", to), Stream.of(more))
        .toArray(String[]::new);
  }

  /** Returns the envelope and the headers of each accepted mail. */
  private List<String> queued() throws IOException {
    List<String> headers = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory.resolve("spool"))) {
      for (Path file : files.filter(each -> each.toString().endsWith("-H")).toList()) {
        headers.add(Files.readString(file));
      }
    }
    return headers;
  }

  @Test
  void encryptsMailWithoutPasswordForRelayWithItsOwnCertificate() throws Exception {
    startExim(true);
    assertDelivered(send(mail(smtp.replace("127.0.0.1", "localhost"), OPS)));
    String mail = queued().get(0);
    assertTrue(mail.contains("Subject: n1 was lost") && mail.contains("-tls_cipher"), mail);
    assertTrue(mail.contains("charset=UTF-8"), mail);
  }

  @Test
  void sendsPasswordOnlyToVerifiedServer() throws Exception {
    startExim(true);
    for (String address : List.of(smtp, smtps)) {
      String otherName = address.replace("127.0.0.1", "localhost");
      assertUntrusted(send(mail(address, OPS, "user", "u", "password", "right")));
      assertUntrusted(send(mail(address, OPS, "ca", otherAuthority.pem())));
      assertUntrusted(
          send(mail(otherName, OPS, "user", "u", "password", "right", "ca", authority.pem())));
      assertRetry(
          "535", send(mail(address, OPS, "user", "u", "password", "wrong", "ca", authority.pem())));
      assertDelivered(
          send(mail(address, OPS, "user", "u", "password", "right", "ca", authority.pem())));
    }
    assertUntrusted(send(mail(smtps, OPS)));
    assertEquals(2, queued().size());
  }

  @Test
  void requiresTlsIfAnAuthorityIsNamed() throws Exception {
    startExim(false);
    assertRetry("STARTTLS", send(mail(smtp, OPS, "ca", authority.pem())));
    assertDelivered(send(mail(smtp, OPS)));
  }

  @Test
  void distinguishesPermanentFromTemporaryReplies() throws Exception {
    startExim(true);
    assertRejected("550", send(mail(smtp, "nobody@example.org")));
    assertRetry("451", send(mail(smtp, OPS + ",greylisted@example.org")));
    try (Sender sender = sender(mail(smtp, OPS))) {
      assertRejected("552", sender.send(eventOfSize(20_000)));
      assertEquals(List.of(), queued());
      assertDelivered(sender.send(EVENT));
    }
  }

  @Test
  void unknownRecipientDoesNotKeepMailFromTheOthers() throws Exception {
    startExim(true);
    assertRejected("550", send(mail(smtp, "nobody@example.org," + OPS)));
    assertEquals(1, queued().size());
  }

  @Test
  void retriesWhileServerIsDown() throws Exception {
    startExim(true);
    assertSurvivesOutage(mail(smtp, OPS));
    assertEquals(2, queued().size());
  }
}
