package io.rulemaker.transport.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.cib.integration.Integration;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * The certificates that an integration trusts: those of its parameter {@code ca}, if it has one.
 */
final class CertificateAuthority {
  private static final String INVALID = "invalid ca: expected certificates in PEM format";

  private CertificateAuthority() {}

  /** Returns a factory of sockets that trust only the integration's authority, or the runtime's. */
  static SSLSocketFactory sockets(Integration integration)
      throws IOException, GeneralSecurityException {
    if (!integration.hasAuthority()) {
      return SSLContext.getDefault().getSocketFactory();
    }
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    for (Certificate each : certificates(integration)) {
      trusted.setCertificateEntry("ca-" + trusted.size(), each);
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context.getSocketFactory();
  }

  /** Returns the text of the parameter, once it is known to contain certificates. */
  static String pem(Integration integration) throws IntegrationException {
    certificates(integration);
    return integration.get(Integration.AUTHORITY, "");
  }

  private static Collection<? extends Certificate> certificates(Integration integration)
      throws IntegrationException {
    byte[] pem = integration.get(Integration.AUTHORITY, "").getBytes(UTF_8);
    try {
      Collection<? extends Certificate> found =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem));
      if (found.isEmpty()) {
        throw new IntegrationException(INVALID);
      }
      return found;
    } catch (CertificateException e) {
      throw new IntegrationException(INVALID, e);
    }
  }
}
