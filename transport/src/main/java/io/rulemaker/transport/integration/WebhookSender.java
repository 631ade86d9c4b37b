package io.rulemaker.transport.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.cib.integration.Integration;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Posts each event to a URL. It follows no redirect, which could pass the credentials on. */
final class WebhookSender implements Protocol {
  /**
   * The client errors that do not depend on the event: missing credentials (401, 407), a timeout,
   * and requests that came too early or too often.
   */
  private static final Set<Integer> TEMPORARY = Set.of(401, 407, 408, 425, 429);

  private final URL url;
  private final @Nullable String authorization;
  private final SSLSocketFactory sockets;

  WebhookSender(Integration integration) throws IOException, GeneralSecurityException {
    url = URI.create(integration.get("url", "")).toURL();
    authorization = authorization(integration, url.getUserInfo());
    sockets = CertificateAuthority.sockets(integration);
  }

  private static @Nullable String authorization(
      Integration integration, @Nullable String userInfo) {
    String user = integration.get("user", "");
    String token = integration.get("token", "");
    if (!user.isEmpty()) {
      return basic(user + ":" + integration.get("password", ""));
    } else if (userInfo != null) {
      return basic(URLDecoder.decode(userInfo.replace("+", "%2B"), UTF_8));
    }
    return token.isEmpty() ? null : "Bearer " + token;
  }

  private static String basic(String credentials) {
    return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
  }

  @Override
  public DeliveryResult send(OutgoingEvent event) throws IOException {
    HttpURLConnection http = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
    try {
      if (http instanceof HttpsURLConnection https) {
        https.setSSLSocketFactory(sockets);
      }
      http.setConnectTimeout(CONNECT_TIMEOUT_MS);
      http.setReadTimeout(RESPONSE_TIMEOUT_MS);
      http.setInstanceFollowRedirects(false);
      http.setDoOutput(true);
      http.setRequestMethod("POST");
      http.setRequestProperty("Accept", "*/*");
      http.setRequestProperty("Content-Type", "application/json");
      if (authorization != null) {
        http.setRequestProperty("Authorization", authorization);
      }
      try (OutputStream body = http.getOutputStream()) {
        body.write(event.json().getBytes(UTF_8));
      }
      return classify(http.getResponseCode());
    } finally {
      http.disconnect();
    }
  }

  private static DeliveryResult classify(int status) {
    if (status / 100 == 2) {
      return DeliveryResult.DELIVERED;
    }
    String reason = "the server responded with status " + status;
    return status / 100 == 4 && !TEMPORARY.contains(status)
        ? DeliveryResult.rejected(reason)
        : DeliveryResult.retry(reason);
  }
}
