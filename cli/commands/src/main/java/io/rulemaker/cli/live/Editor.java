package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.CANNOT_WRITE;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Lets the user edit text in their preferred editor. */
final class Editor {
  private Editor() {}

  /**
   * Opens an editor and waits for it to exit.
   *
   * @param suffix the file suffix, from which editors detect the syntax
   * @return the saved text
   */
  static String edit(String text, String suffix) {
    Path file = null;
    try {
      file = Files.createTempFile("rulemaker-", suffix);
      Files.writeString(file, text);
      run(file);
      return Files.readString(file);
    } catch (IOException e) {
      throw new AdminException(
          CANNOT_WRITE, "Cannot write the temporary file for the editor: " + e.getMessage(), e);
    } finally {
      delete(file);
    }
  }

  /** Saves text that cannot be applied now to a temporary file, and returns its path. */
  static Path keep(String text, String suffix) {
    try {
      return Files.writeString(Files.createTempFile("rulemaker-kept-", suffix), text);
    } catch (IOException e) {
      throw new AdminException(CANNOT_WRITE, "Cannot save the edited text: " + e.getMessage(), e);
    }
  }

  private static void run(Path file) throws IOException {
    String editor = firstOf("VISUAL", "EDITOR");
    // Run through a shell, because these variables may contain options.
    List<String> command = List.of("sh", "-c", editor + " \"$1\"", "edit", file.toString());
    try {
      int code = new ProcessBuilder(command).inheritIO().start().waitFor();
      if (code != 0) {
        throw new AdminException(
            INVALID_INPUT,
            "The editor '%s' exited with code %s. Nothing was changed.",
            editor,
            code);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AdminException(INVALID_INPUT, "Interrupted. Nothing was changed.", e);
    }
  }

  private static String firstOf(String... variables) {
    for (String variable : variables) {
      String value = System.getenv(variable);
      if (value != null && !value.isBlank()) {
        return value;
      }
    }
    return "vi";
  }

  private static void delete(Path file) {
    if (file != null) {
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        throw new AdminException(
            CANNOT_WRITE, "Cannot delete '" + file + "': " + e.getMessage(), e);
      }
    }
  }
}
