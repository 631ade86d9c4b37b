package io.rulemaker.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PolicySourceTest {
  @Test
  void namesEachUnreadableFileOfDirectory(@TempDir Path directory) throws IOException {
    Path first = Files.writeString(directory.resolve("a.drl"), "// é", StandardCharsets.ISO_8859_1);
    Files.writeString(directory.resolve("b.drl"), "// é");
    Path last = Files.copy(first, directory.resolve("c.drl"));
    String problem = ": not UTF-8 text; save the policy as UTF-8";
    assertEquals(
        List.of(first + problem, last + problem),
        assertThrows(PolicyException.class, () -> PolicySource.read(List.of(directory)))
            .problems());
  }
}
