package io.rulemaker.admin.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which names of systemd units count as installed. */
class UnitFilesTest {
  @ParameterizedTest
  @CsvSource({
    "nginx.service, nginx, true",
    "nginx.service, nginx.service, true",
    "php8.2-fpm.service, php8.2-fpm, true",
    "backup.timer, backup.timer, true",
    "postgresql@.service, postgresql@15.1-main, true",
    "nginx.service, ngnix, false",
    "backup.timer, backup, false"
  })
  void findsUnitOrTemplate(String file, String name, boolean found, @TempDir Path directory)
      throws IOException {
    Files.createFile(directory.resolve(file));

    assertEquals(found, new UnitFiles(List.of(directory.resolve("none"), directory)).has(name));
  }
}
