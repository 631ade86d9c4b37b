package io.rulemaker.node.https;

import static io.rulemaker.admin.common.AdminException.Kind.DENIED;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;
import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.Limit;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.SocketTimeoutException;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

/** Sends commands to a member over HTTPS. */
public final class RemoteMember implements LiveConnection {
  private static final int CONNECT_TIMEOUT_MS = 10_000;
  private static final int MAX_ERROR_BYTES = 4_096;
  private static final int HTTP_UNPROCESSABLE_CONTENT = 422;
  private static final int HTTP_TOO_MANY_REQUESTS = 429;

  private final String server;
  private final URL url;
  private final String authorization;
  private final SSLContext trust;
  private final WireFormat wire = new WireFormat();
  private long lastRequestNumber;

  /**
   * Creates a client without connecting.
   *
   * @param server the server URL, such as {@code https://s1:7801}
   * @param trust a PEM file with trusted certificates; null to use this machine's default
   *     certificate authorities
   * @throws AdminException if the settings or files are invalid
   */
  public RemoteMember(String server, Path trust, String user, Path tokenFile) {
    if (!server.matches("https://[^/?#@\\s]+/?")) {
      throw INVALID_ARGUMENT.exception(
          "Invalid --server '" + server + "': expected https://HOST:PORT.");
    }
    if (user == null || tokenFile == null) {
      throw INVALID_ARGUMENT.exception("--server requires --user NAME and --token-file FILE.");
    }
    this.server = server;
    try {
      this.url = new URL(server.replaceAll("/$", "") + "/ask");
      String token = SecretFile.read(tokenFile).strip();
      byte[] pair = (user + ":" + token).getBytes(StandardCharsets.UTF_8);
      this.authorization = "Basic " + Base64.getEncoder().encodeToString(pair);
      this.trust = trust == null ? SSLContext.getDefault() : trusting(trust);
    } catch (IOException | GeneralSecurityException e) {
      throw new AdminException(INVALID_INPUT, e.getMessage(), e);
    }
  }

  /** Returns a context that trusts the certificates in a PEM file, and no others. */
  static SSLContext trusting(Path file) throws IOException, GeneralSecurityException {
    String text;
    try {
      text = Files.readString(file);
    } catch (IOException e) {
      throw new IOException("--trust '" + file + "' cannot be read: " + e, e);
    }
    List<X509Certificate> certificates = Pem.certificates(text);
    if (certificates.isEmpty()) {
      throw new IOException("--trust '" + file + "' contains no certificate in PEM format");
    }
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (int i = 0; i < certificates.size(); i++) {
      store.setCertificateEntry("trusted" + i, certificates.get(i));
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, factory.getTrustManagers(), null);
    return context;
  }

  @Override
  public Reply ask(Command command) {
    long number = ++lastRequestNumber;
    try {
      byte[] response = post(wire.write(new Envelope("client", number, command)));
      Envelope envelope = wire.read(response).orElse(null);
      if (envelope != null
          && envelope.number() == number
          && envelope.message() instanceof Reply reply) {
        return reply;
      }
      throw failure(UNREACHABLE, "sent a reply of an incompatible version", null);
    } catch (WireFormat.WireException e) {
      throw failure(UNREACHABLE, "is not a Rulemaker node: " + e.getMessage(), e);
    } catch (IOException e) {
      throw failure(UNREACHABLE, describe(e), e);
    }
  }

  private AdminException failure(AdminException.Kind kind, String problem, Throwable cause) {
    return new AdminException(kind, "'" + server + "' " + problem, cause);
  }

  private byte[] post(byte[] request) throws IOException {
    Optional<String> violation = Limit.COMMAND.violation(request.length);
    if (violation.isPresent()) {
      throw new IOException(violation.get());
    }
    HttpsURLConnection connection = (HttpsURLConnection) url.openConnection();
    connection.setSSLSocketFactory(trust.getSocketFactory());
    connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
    connection.setReadTimeout((int) LiveClient.TIMEOUT_MS + CONNECT_TIMEOUT_MS);
    connection.setInstanceFollowRedirects(false);
    connection.setRequestMethod("POST");
    connection.setRequestProperty("Content-Type", "application/json");
    connection.setRequestProperty("Authorization", authorization);
    connection.setDoOutput(true);
    // Prevents the JDK from resending the command if the server closes the connection.
    connection.setFixedLengthStreamingMode(request.length);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(request);
    }
    int status = status(connection);
    if (status != 200) {
      throw rejection(status, connection);
    }
    try (InputStream in = connection.getInputStream()) {
      byte[] response = in.readNBytes(Limit.MESSAGE.max() + 1);
      if (response.length > Limit.MESSAGE.max()) {
        throw new IOException("the response is too large");
      }
      return response;
    }
  }

  /**
   * Returns the HTTP status code. For a rejected login, the JDK reports the code in an exception.
   */
  private static int status(HttpsURLConnection connection) throws IOException {
    try {
      return connection.getResponseCode();
    } catch (HttpRetryException e) {
      return e.responseCode();
    }
  }

  private AdminException rejection(int status, HttpsURLConnection connection) {
    if (status == HTTP_UNAUTHORIZED) {
      return failure(DENIED, "rejected the login: unknown user or invalid token", null);
    }
    AdminException.Kind kind =
        switch (status) {
          case HTTP_FORBIDDEN, HTTP_TOO_MANY_REQUESTS -> DENIED;
          case HTTP_BAD_REQUEST, HTTP_ENTITY_TOO_LARGE -> INVALID_INPUT;
          case HTTP_UNPROCESSABLE_CONTENT -> INVALID_CONFIGURATION;
          case HTTP_UNAVAILABLE -> TRY_AGAIN;
          default -> UNREACHABLE;
        };
    return failure(kind, "returned HTTP " + status + ": " + errorDetail(connection), null);
  }

  private static String errorDetail(HttpsURLConnection connection) {
    try (InputStream in = connection.getErrorStream()) {
      byte[] problem = in == null ? new byte[0] : in.readNBytes(MAX_ERROR_BYTES);
      return new ObjectMapper().readTree(problem).path("detail").asText("no details");
    } catch (IOException e) {
      return "no details"; // The body is not JSON; it may be a proxy's error page.
    }
  }

  private static String describe(IOException e) {
    String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    if (e instanceof SSLException) {
      if (reason.contains("No subject alternative") || reason.contains("No name matching")) {
        return "presented a certificate for another host: " + reason;
      }
      return reason.contains("plaintext")
          ? "does not use TLS"
          : "presented a certificate that is not trusted; specify it with --trust: " + reason;
    }
    if (e instanceof UnknownHostException) {
      return "cannot be resolved";
    }
    if (e instanceof SocketTimeoutException) {
      return "timed out; the request may or may not have succeeded";
    }
    if (e instanceof ConnectException) {
      return "cannot be reached: "
          + reason
          + "; check that the node service is running and that the console is enabled";
    }
    return "closed the connection; the request may or may not have succeeded: " + reason;
  }
}
