package io.rulemaker.transport.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.integration.Integration;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.PeerServer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests webhooks against nginx. */
class WebhookPeerTest extends PeerTest {
  private String http;
  private String https;

  WebhookPeerTest() {
    super(Integration.Kind.WEBHOOK);
  }

  @BeforeEach
  void startNginx() throws Exception {
    int[] ports = FreePorts.some(2);
    http = "http://127.0.0.1:" + ports[0];
    https = "https://127.0.0.1:" + ports[1];
    String configuration =
        """
        daemon off; master_process off; pid %1$s/pid; events {}
        http {
          log_format short '$request_method $uri $status $content_length';
          access_log %1$s/access short;
          server {
            listen 127.0.0.1:%2$d; listen 127.0.0.1:%3$d ssl;
            ssl_certificate %4$s; ssl_certificate_key %5$s;
            client_max_body_size 1k;
            location /hook { return 204; }
            location /backend { proxy_pass http://unix:%1$s/missing; }
            location /private { if ($http_authorization != "Bearer right") { return 401; } return 204; }
          }
        }
        """
            .formatted(directory, ports[0], ports[1], authority.certificate(), authority.key());
    Path file = Files.writeString(directory.resolve("nginx.conf"), configuration);
    server =
        new PeerServer(
            directory, ports[1], "/usr/sbin/nginx", "-e", "stderr", "-c", file.toString());
  }

  @Test
  void deliversTheEventAfterOneThatIsTooLarge() throws Exception {
    try (Sender sender = sender("url", http + "/hook")) {
      assertRejected("413", sender.send(eventOfSize(2_000)));
      assertRejected("413", sender.send(eventOfSize(3_000_000)));
      assertDelivered(sender.send(EVENT));
    }
    String delivered = "POST /hook 204 " + JSON.getBytes(UTF_8).length;
    assertTrue(awaitLines(directory.resolve("access"), 3).contains(delivered));
  }

  @Test
  void retriesWhileServerOrBackendIsDown() throws Exception {
    assertRetry("502", send("url", http + "/backend"));
    assertSurvivesOutage("url", http + "/hook");
  }

  @Test
  void trustsOnlyTheNamedAuthorityForTheRightHost() throws Exception {
    String url = https + "/private";
    assertDelivered(send("url", url, "token", "right", "ca", authority.pem()));
    assertDelivered(
        send("url", url, "token", "right", "ca", otherAuthority.pem() + authority.pem()));
    assertRetry("401", send("url", url, "token", "wrong", "ca", authority.pem()));
    assertUntrusted(send("url", url, "token", "right"));
    assertUntrusted(send("url", url, "ca", otherAuthority.pem()));
    assertUntrusted(send("url", url.replace("127.0.0.1", "localhost"), "ca", authority.pem()));
    assertRetry("invalid ca", send("url", url, "ca", "-----BEGIN CERTIFICATE-----\nx"));
  }
}
