package io.rulemaker.node.https;

import io.rulemaker.cib.integration.ConsoleSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops a node's HTTPS server according to the cluster configuration. The classes of the
 * server are not loaded until the console is enabled.
 */
public final class HttpsSwitch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpsSwitch.class);

  private final HttpsSettings host;
  private final Supplier<ConsoleSettings> cluster;
  private final Supplier<? extends Collection<String>> certificateNames;
  private final Function<HttpsSettings, HttpsService> services;

  private int port = ConsoleSettings.DISABLED;
  private volatile HttpsService service;
  private boolean closed;

  public HttpsSwitch(
      HttpsSettings host,
      Supplier<ConsoleSettings> cluster,
      Supplier<? extends Collection<String>> certificateNames,
      Function<HttpsSettings, HttpsService> services) {
    this.host = host;
    this.cluster = cluster;
    this.certificateNames = certificateNames;
    this.services = services;
  }

  /** Applies the current configuration. Blocks while the server starts or stops. */
  public synchronized void reconcile() {
    int wanted = cluster.get().port();
    if (closed || wanted == port) {
      return;
    }
    stop();
    port = wanted;
    if (port != ConsoleSettings.DISABLED) {
      service = services.apply(host.withDefaultPort(port));
      service.start(this::createMissingCertificate);
    }
  }

  /** Returns whether the server accepts connections, without blocking. */
  public boolean isListening() {
    HttpsService current = service;
    return current != null && current.isListening();
  }

  private void createMissingCertificate() throws IOException {
    try {
      if (!Files.exists(host.certificate())) {
        ServerCertificate.make(host.certificate(), certificateNames.get());
        LOG.info("Created the self-signed HTTPS certificate '{}'", host.certificate());
      }
    } catch (IOException e) {
      throw new IOException("cannot create the certificate", e);
    }
  }

  private void stop() {
    if (service != null) {
      service.close();
      service = null;
      LOG.info("Stopped the HTTPS server");
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    stop();
  }
}
