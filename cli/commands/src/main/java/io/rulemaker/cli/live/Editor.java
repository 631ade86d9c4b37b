package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.CANNOT_WRITE;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.cib.value.Utf8;
import io.rulemaker.common.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lets the user edit text in their preferred editor. */
final class Editor {
  private Editor() {}

  /**
   * Opens the text in an editor and returns the saved result. The file suffix lets the editor
   * detect the syntax.
   */
  static String edit(String text, String suffix) {
    String editor =
        Stream.of(System.getenv("VISUAL"), System.getenv("EDITOR"))
            .filter(value -> value != null && !value.isBlank())
            .findFirst()
            .orElse("vi");
    try (TemporaryDirectory directory = new TemporaryDirectory()) {
      Path file = Files.writeString(directory.file("configuration" + suffix), text);
      // Run through a shell, because $VISUAL and $EDITOR may contain options.
      List<String> command = List.of("sh", "-c", editor + " \"$1\"", "edit", file.toString());
      int code = new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue();
      if (code != 0) {
        throw INVALID_INPUT.exception(
            "The editor '%s' exited with code %s. Nothing was changed.", editor, code);
      }
      return Utf8.read(file);
    } catch (IOException e) {
      throw CANNOT_WRITE.exception(e, "Cannot edit a temporary file: %s", e.getMessage());
    }
  }

  /** Saves rejected edits in a temporary file so that they are not lost, and returns its path. */
  static Path keep(String text, String suffix) {
    try {
      return Files.writeString(Files.createTempFile("rulemaker-kept-", suffix), text);
    } catch (IOException e) {
      throw CANNOT_WRITE.exception(e, "Cannot save the edited text: %s", e.getMessage());
    }
  }
}
