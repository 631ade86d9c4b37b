package io.rulemaker.cli.https;

import io.rulemaker.transport.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.http.HttpStatus;

/**
 * Stores the files uploaded with a request in a temporary directory until the request completes.
 */
final class UploadedFiles implements AutoCloseable {
  private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,99}";

  private final TemporaryDirectory folder;
  private final List<Path> files = new ArrayList<>();

  /**
   * Writes the files to a new temporary directory.
   *
   * @param texts the file contents by file name
   * @throws HttpError if a file name is invalid or its content is missing
   */
  UploadedFiles(Map<String, String> texts) throws HttpError, IOException {
    for (Map.Entry<String, String> text : texts.entrySet()) {
      if (!text.getKey().matches(NAME) || text.getValue() == null) {
        throw new HttpError(
            HttpStatus.BAD_REQUEST_400,
            "file [" + text.getKey() + "] has no simple name, or no text");
      }
    }
    folder = texts.isEmpty() ? null : new TemporaryDirectory();
    for (Map.Entry<String, String> text : texts.entrySet()) {
      files.add(Files.writeString(folder.file(text.getKey()), text.getValue()));
    }
  }

  List<String> paths() {
    return files.stream().map(Path::toString).toList();
  }

  @Override
  public void close() throws IOException {
    if (folder != null) {
      folder.close();
    }
  }
}
