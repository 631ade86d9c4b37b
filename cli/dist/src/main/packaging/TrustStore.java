import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;

/** Writes a reproducible Java trust store. Arguments: the output file and the certificate files. */
class TrustStore {
  public static void main(String[] args) throws Exception {
    // Encryption and a MAC would add random salts.
    System.setProperty("keystore.pkcs12.certProtectionAlgorithm", "NONE");
    System.setProperty("keystore.pkcs12.macAlgorithm", "NONE");
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (String file : List.of(args).subList(1, args.length)) {
      try (InputStream in = Files.newInputStream(Path.of(file))) {
        store.setCertificateEntry(
            Path.of(file).getFileName().toString(),
            CertificateFactory.getInstance("X.509").generateCertificate(in));
      }
    }
    try (OutputStream out = Files.newOutputStream(Path.of(args[0]))) {
      store.store(out, null);
    }
  }
}
