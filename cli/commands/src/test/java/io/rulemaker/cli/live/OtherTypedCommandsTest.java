package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests commands in the syntax of other cluster tools, in addition to those in
 * docs/reference/commands.md. Each command is either executed ({@code +}) or rejected with one line
 * that names the command to use instead ({@code !}).
 */
class OtherTypedCommandsTest extends LiveConnectionTest {
  private static final Path COMMANDS = Path.of("src/test/resources/typed-commands.txt");

  @TempDir Path directory;

  static Stream<String> commands() throws IOException {
    return Files.readAllLines(COMMANDS).stream().filter(line -> line.matches("[+!] .+"));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void executesCommandOrSuggestsAlternative(String line) throws IOException {
    Path primitive = directory.resolve("PRIMITIVE");
    Path whole = directory.resolve("CIB");
    Files.writeString(
        primitive,
        "<primitive id='fresh' class='ocf' provider='heartbeat' type='Dummy'/>",
        StandardCharsets.UTF_8);
    Files.writeString(whole, FakeCluster.DOCUMENT);
    cluster.carriesOut = line.matches(".*(restart|--wait| -w ).*");
    List<String> words =
        Stream.of(line.substring(2).split(" "))
            .map(word -> word.replace('\u00a0', ' ')) // A no-break space represents a quoted space.
            .map(word -> word.replace("PRIMITIVE", primitive.toString()))
            .map(word -> word.replace("CIB", whole.toString()))
            .toList();
    int code = run(words.toArray(new String[0]));
    if (line.startsWith("+")) {
      assertEquals(0, code, errors + output);
    } else {
      assertEquals(64, code, errors + output);
      assertEquals(1, errors.lines().count(), errors);
      assertTrue(errors.matches("(?s).*('(\\./)?rulemaker |systemctl ).*"), errors);
    }
  }
}
