package io.rulemaker.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the program with which {@code ./package} writes the third-party notices. */
@Tag("system") // Each test compiles the program.
class ThirdPartyNoticesTest {
  private static final Path PACKAGING = Path.of("../cli/dist/src/main/packaging");
  private static final Path NOTICES = PACKAGING.resolve("notices");

  @TempDir Path directory;

  private record Result(int exitCode, String output) {}

  @Test
  void noticesContainTheTextsOfTheNamedLicenses() throws Exception {
    Result result = generate(NOTICES, "EPL-2.0");
    assertEquals(0, result.exitCode(), result.output());
    String notices = Files.readString(directory.resolve("THIRD-PARTY.txt"));
    for (String id :
        List.of("Apache-2.0", "EPL-2.0", "GPL-2.0-with-classpath-exception", "MPL-2.0")) {
      String text = Files.readString(NOTICES.resolve("licenses/" + id + ".txt"));
      assertTrue(notices.contains(text.strip()), id);
    }
  }

  @Test
  void noticeInJarDoesNotReplaceItsLicense() throws Exception {
    assertFailure(generate(NOTICES, "MIT"), "library.jar has no license text for [MIT]");
  }

  @Test
  void namedLicenseWithoutTextIsRejected() throws Exception {
    Path notices = directory.resolve("notices");
    Files.createDirectories(notices.resolve("licenses"));
    Files.copy(NOTICES.resolve("licenses/EPL-2.0.txt"), notices.resolve("licenses/EPL-2.0.txt"));
    Files.writeString(notices.resolve("header.txt"), "It is under the Mozilla\nPublic License.");

    assertFailure(
        generate(notices, "EPL-2.0"), "names the Mozilla Public License, which has no text");
  }

  private static void assertFailure(Result result, String error) {
    assertEquals(65, result.exitCode(), result.output());
    assertTrue(result.output().contains(error), result.output());
  }

  /** Generates the notices for one library, whose jar has a notice but no license text. */
  private Result generate(Path notices, String license) throws Exception {
    Path jar = jarWithNotice();
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
    Path sbom = directory.resolve("maven.json");
    Files.writeString(
        sbom,
        """
      {"metadata": {"component": {"bom-ref": "root"}}, "dependencies": [],
       "components": [{"group": "org.example", "name": "library", "version": "1", "purl": "library",
         "licenses": [{"license": {"id": "%s"}}], "hashes": [{"alg": "SHA-256", "content": "%s"}]}]}
      """
            .formatted(license, HexFormat.of().formatHex(hash)));
    List<String> command = ChildJvm.command("-cp", ChildJvm.testClassPath());
    command.add(PACKAGING.resolve("ThirdParty.java").toString());
    command.addAll(
        List.of(sbom.toString(), notices.toString(), directory.toString(), "17", jar.toString()));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), output);
  }

  private Path jarWithNotice() throws IOException {
    Path jar = directory.resolve("library.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry("META-INF/NOTICE"));
      zip.write("See the project's website for the license.".getBytes(UTF_8));
    }
    return jar;
  }
}
