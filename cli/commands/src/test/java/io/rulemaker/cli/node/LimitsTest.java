package io.rulemaker.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.ByteSource;
import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import io.rulemaker.membership.configuration.CibValidator;
import io.rulemaker.node.archive.ArchiveWriter;
import io.rulemaker.node.integration.IncomingMessageMapper;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests inputs at each limit and just above it. The heap of a test JVM is limited to 2 GiB. */
@Tag("system")
@Timeout(60)
class LimitsTest {
  private static final int CHUNK = 100_000;

  @TempDir Path directory;

  /** Passes an input of some size to the product, and returns its response. */
  private interface Probe {
    Object offer(int size) throws Exception;
  }

  /** Returns nothing for a limit that needs a member or a connection. */
  private Optional<Probe> probe(Limit limit) {
    return Optional.ofNullable(
        switch (limit) {
          case CONFIGURATION, OPERATION_HISTORY, ATTRIBUTES -> null; // SizeLimitsTest
          case COMMAND, HTTPS_REQUEST -> null; // FrameLimitsTest, HttpsRolesTest
          case USER_TOOL_INPUT -> null; // ToolServerTest
          case MESSAGE, EXECUTOR_MESSAGE -> null; // CompressionTest
          case VALUE ->
              size ->
                  validate(primitive -> parameters(primitive).addPair("p", "p", "x".repeat(size)));
          case RESOURCE -> size -> validate(primitive -> pad(primitive, size));
          case RESOURCE_ID -> size -> validate(primitive -> primitive.set("id", "x".repeat(size)));
          case PATTERN -> LimitsTest::validatePattern;
          case COMMAND_XML -> LimitsTest::decodeCommand;
          case INTEGRATION_MESSAGE -> size -> receive("[" + " ".repeat(size - 2) + "]");
          case INTEGRATION_CHANGES ->
              size -> receive(Collections.nCopies(size, attribute("1")).toString());
          case INTEGRATION_VALUE -> size -> receive(attribute("x".repeat(size)));
          case CIB_FILE -> size -> CibReader.read(paddedFile(size), "file");
          case CIB_ELEMENTS ->
              size -> CibReader.parse("<cib>" + "<a/>".repeat(size - 1) + "</cib>", "file").name();
          case CRM_TEXT ->
              size ->
                  ClusterReader.read(
                      Files.writeString(
                          directory.resolve("text"), "node a\n#" + "x".repeat(size - 8)),
                      ClusterReader.Status.NONE);
          case BACKUP -> size -> restore(1, size);
          case BACKUP_FILES -> size -> restore(size, 0);
        });
  }

  @ParameterizedTest
  @EnumSource
  void enforcesTheDocumentedLimit(Limit limit) throws Exception {
    String reference = Files.readString(Path.of("../../docs/reference/security.md"));
    String row = "| %s | %s |".formatted(limit.subject(), limit.text());
    assertTrue(reference.contains(row), row);

    Probe probe = probe(limit).orElse(null);
    if (probe != null) {
      String accepted = String.valueOf(probe.offer(limit.max()));
      assertFalse(accepted.contains("exceeds"), accepted);
      String refused = responseOrError(probe, limit.max() + 1);
      assertTrue(refused.contains(limit.refusal()), refused);
    }
  }

  @Test
  void refusesABackupThatCouldNotBeRestored() throws IOException {
    TestNode node = new TestNode("a", directory);
    node.initAlone();
    Files.write(node.config().resolveSibling("core"), new byte[Limit.BACKUP.max()]);
    Path archive = directory.resolve("backup.tar.gz");

    String output = run("cluster", "backup", "--config=" + node.config(), archive.toString());

    assertTrue(output.contains(Limit.BACKUP.refusal()), output);
    assertFalse(Files.exists(archive));
  }

  private static String responseOrError(Probe probe, int size) throws Exception {
    try {
      return String.valueOf(probe.offer(size));
    } catch (CibException | WireFormat.WireException | IllegalArgumentException e) {
      return e.getMessage();
    }
  }

  private static Optional<String> validate(Consumer<Element> edit) {
    Element cib = CibDocument.empty();
    Element primitive = cib.child("configuration").child("resources").add("primitive", "r");
    edit.accept(primitive.set("class", "lsb").set("type", "t"));
    return CibValidator.problem(cib);
  }

  private static Element parameters(Element primitive) {
    return primitive.getOrCreateChild("instance_attributes", "s");
  }

  /** Makes the values of a primitive's XML attributes this long in total. */
  private static void pad(Element primitive, int length) {
    int missing = length - "rlsbts".length();
    for (char name = 'A'; missing > 0; name++) {
      int part = Math.min(missing, CHUNK);
      parameters(primitive).addPair("" + name, "" + name, "x".repeat(part - 2));
      missing -= part;
    }
  }

  private static Optional<String> validatePattern(int length) {
    Element cib = CibDocument.empty();
    cib.child("configuration")
        .child("constraints")
        .add("rsc_location", "l")
        .set("rsc-pattern", "x".repeat(length));
    return CibValidator.problem(cib);
  }

  private static long decodeCommand(int items) throws WireFormat.WireException {
    int frame = "<=<<<".length(); // The items of the two enclosing elements.
    String request =
        """
        {"schema":2,"sender":"x","number":1,"body":{"is":"ChangeConfiguration","what":"w","origin":"o",
        "configuration":"<cib part='1'><configuration>%s</configuration></cib>"}}"""
            .formatted("<a/>".repeat(items - frame));
    return new WireFormat().readRequest(request.getBytes(UTF_8)).number();
  }

  private static String attribute(String value) {
    return "{\"node\":\"a\",\"name\":\"n\",\"value\":\"" + value + "\"}";
  }

  private static int receive(String message) {
    Element cib = CibDocument.empty();
    cib.child("status").add("node_state", "a").set("uname", "a");
    Integration feed = new Integration("feed", Integration.Kind.WEBHOOK, true, Map.of());
    return IncomingMessageMapper.read(feed, message, cib, host -> List.of()).changes().size();
  }

  private static InputStream paddedFile(int bytes) throws IOException {
    int padding = bytes - "<cib></cib>".length();
    List<ByteSource> parts = new ArrayList<>(List.of(source("<cib>")));
    parts.addAll(Collections.nCopies(padding / CHUNK, source("<a/>" + " ".repeat(CHUNK - 4))));
    parts.add(source(" ".repeat(padding % CHUNK) + "</cib>"));
    return ByteSource.concat(parts).openStream();
  }

  private static ByteSource source(String text) {
    return ByteSource.wrap(text.getBytes(UTF_8));
  }

  /** The archive is no backup, which the command notices only after it has read all files. */
  private String restore(int files, int bytes) throws IOException {
    Path archive = directory.resolve(files + "-" + bytes + ".tar.gz");
    try (ArchiveWriter writer = new ArchiveWriter(archive)) {
      for (int i = 0; i < files; i++) {
        writer.add("file" + i, "x".repeat(bytes));
      }
      writer.complete();
    }
    return run(
        "cluster", "restore", "--config=" + directory.resolve("node.yaml"), archive.toString());
  }

  private static String run(String... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    Main.run(arguments, new Console(out, out));
    return output.toString();
  }
}
