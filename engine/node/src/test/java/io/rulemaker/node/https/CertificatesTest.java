package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the generation and validation of certificates, and the login rate limit. */
class CertificatesTest {
  @TempDir static Path sharedDirectory;
  private static String first;
  private static String second;

  @TempDir Path directory;

  @BeforeAll
  static void make() throws IOException {
    ServerCertificate.make(sharedDirectory.resolve("1"), List.of("s1", "10.0.0.1", "::1"));
    ServerCertificate.make(sharedDirectory.resolve("2"), List.of("s1"));
    first = Files.readString(sharedDirectory.resolve("1"));
    second = Files.readString(sharedDirectory.resolve("2"));
  }

  private Path write(String text) throws IOException {
    Path file = directory.resolve("https.pem");
    SecretFile.write(file, text);
    return file;
  }

  private String readError(String text) throws IOException {
    Path file = write(text);
    return assertThrows(IOException.class, () -> ServerCertificate.read(file)).getMessage();
  }

  @Test
  void generatedCertificateContainsNamesAndAddresses() throws Exception {
    ServerCertificate made = ServerCertificate.read(sharedDirectory.resolve("1"));
    String names = made.chain().get(0).getSubjectAlternativeNames().toString();
    assertTrue(names.contains("s1") && names.contains("10.0.0.1"), names);
    assertTrue(
        !made.certificateChainPem().contains("PRIVATE"),
        "the chain for clients must not contain the key");
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(sharedDirectory.resolve("1"))));
  }

  private String run(String command) throws Exception {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "command -v openssl").start().waitFor() == 0,
        "openssl is not installed");
    Process process =
        new ProcessBuilder("sh", "-ec", command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }

  @Test
  @Tag("system")
  void generatedCertificatePassesOpensslHostVerification() throws Exception {
    write(first);
    String verify = "openssl verify -check_ss_sig -purpose sslserver -CAfile https.pem ";
    for (String host : List.of("hostname s1", "ip 10.0.0.1", "ip ::1")) {
      assertEquals("https.pem: OK\n", run(verify + "-verify_" + host + " https.pem"));
    }
    assertTrue(run("! " + verify + "-verify_ip 10.0.0.2 https.pem").contains("mismatch"));
    assertEquals(
        run("openssl x509 -in https.pem -noout -pubkey"),
        run("openssl pkey -in https.pem -pubout"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256",
        "genpkey -algorithm RSA",
        "genpkey -algorithm ED25519",
        "ecparam -genkey -name prime256v1",
        "genrsa -traditional"
      })
  @Tag("system")
  void readsFilesCreatedByOpenssl(String generateKey) throws Exception {
    run("openssl " + generateKey + " -out key; openssl req -x509 -key key -subj /CN=s9 -out crt");
    ServerCertificate read = ServerCertificate.read(write(run("cat crt key")));
    assertEquals("CN=s9", read.chain().get(0).getSubjectX500Principal().getName());
  }

  @Test
  void rejectsInvalidIpAddress() {
    IOException error =
        assertThrows(IOException.class, () -> ServerCertificate.generate(List.of("300.1.1.1")));
    assertTrue(error.getMessage().contains("300.1.1.1"), error.getMessage());
  }

  @Test
  @Tag("system")
  void rejectsInvalidCertificateFileWithReason() throws Exception {
    assertTrue(readError("nothing").contains("no certificate"));
    String certificate = first.substring(0, first.indexOf("-----BEGIN PRIVATE"));
    assertTrue(readError(certificate).contains("no private key"));
    String otherKey = second.substring(second.indexOf("-----BEGIN PRIVATE"));
    assertTrue(readError(certificate + otherKey).contains("does not match"));
    String rsa =
        Pem.write(List.of(KeyPairGenerator.getInstance("RSA").generateKeyPair().getPrivate()));
    assertTrue(readError(certificate + rsa).contains("does not match"));
    assertTrue(readError(first.replace("KEY-----\n", "KEY-----\n?")).contains("malformed"));
    String encrypted =
        run("openssl pkcs8 -topk8 -passout pass:x -in " + sharedDirectory.resolve("1"));
    assertTrue(readError(certificate + encrypted).contains("unencrypted"));
    Path open = write(first);
    Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-r--r--"));
    String text = assertThrows(IOException.class, () -> ServerCertificate.read(open)).getMessage();
    assertTrue(text.contains("chmod 600"), text);
  }

  @Test
  void failedLoginAttemptsExpireOverTime() {
    long[] nowNanos = {0};
    LoginRateLimiter attempts = new LoginRateLimiter(() -> nowNanos[0]);
    for (int i = 0; i < LoginRateLimiter.MAX_BURST; i++) {
      assertTrue(attempts.allowed("x"));
      assertEquals(i == 0, attempts.failed("x"));
    }
    assertTrue(!attempts.allowed("x"));
    assertTrue(attempts.allowed("y"));
    nowNanos[0] += 6_000_000_000L;
    assertTrue(attempts.allowed("x"));
    attempts.failed("x");
    assertTrue(!attempts.allowed("x"));
    nowNanos[0] += 100_000_000_000L;
    assertTrue(attempts.allowed("x"));
    assertTrue(attempts.failed("x"), "all state is cleared");
  }
}
