package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.Security;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that key files are interchangeable with those of keytool and OpenSSL. */
class ClusterKeyFileTest {
  private static final String KEYTOOL =
      Path.of(System.getProperty("java.home"), "bin", "keytool") + " -storepass rulemaker";

  @TempDir Path directory;

  private String run(String command) throws Exception {
    Process process =
        new ProcessBuilder("sh", "-c", command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }

  @Test
  void keytoolAndOpensslReadGeneratedFiles() throws Exception {
    ClusterKey.generate(directory.resolve("cluster.key"));
    ClusterKey.read(directory.resolve("cluster.key")).issue("x", directory.resolve("x.key"));

    String listing = run(KEYTOOL + " -J-Duser.language=en -list -v -keystore x.key");
    assertTrue(listing.contains("Owner: CN=x, OU=executor\nIssuer: CN=rulemaker cluster"), listing);
    assertTrue(listing.contains("Certificate chain length: 2"), listing);

    run("openssl pkcs12 -in cluster.key -passin pass:rulemaker -nodes -out cluster.pem");
    assertEquals(
        "cluster.pem: OK\n", run("openssl verify -check_ss_sig -CAfile cluster.pem cluster.pem"));
    assertEquals(
        run("openssl x509 -in cluster.pem -noout -pubkey"),
        run("openssl pkey -in cluster.pem -pubout"));
    assertNull(Security.getProvider("BC"));
  }

  @Test
  void clusterKeyGeneratedByKeytoolIssuesExecutorKeys() throws Exception {
    run(
        KEYTOOL
            + " -genkeypair -keystore cluster.key -storetype PKCS12 -alias cluster"
            + " -keyalg EC -groupname secp256r1 -dname 'CN=rulemaker cluster' -validity 36500");
    Path file = directory.resolve("cluster.key");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));

    ClusterKey member = ClusterKey.read(file);
    member.issue("x", directory.resolve("x.key"));
    ClusterKey executor = ClusterKey.read(directory.resolve("x.key"));

    executor.certificate().verify(member.certificate().getPublicKey());
    assertArrayEquals(member.executorSecret("x", "test"), executor.executorSecret("x", "test"));
  }
}
