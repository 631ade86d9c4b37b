package io.rulemaker.cli.https;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Set;

/** The static files of the web console, which loads nothing from other sites. */
final class ConsoleFiles {
  private static final String FOLDER = "/console/";

  /** Content types by file extension. */
  private static final Map<String, String> TYPES =
      Map.of(
          "css", "text/css; charset=utf-8",
          "html", Answer.HTML,
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  private static final Set<String> NAMES =
      Set.of(
          "cluster.js",
          "console.css",
          "console.js",
          "dialogs.js",
          "failures.js",
          "icon.svg",
          "incidents.js",
          "links.js",
          "preact.module.js",
          "policies.js",
          "recipes.js",
          "server.js",
          "timeline.js",
          "why.js",
          "words.js");

  /** The content security policy: allows only the console's own files and forbids framing. */
  static final String SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private ConsoleFiles() {}

  /** Returns whether a path names a file of the console. */
  static boolean has(String path) {
    return path.equals("/")
        || path.startsWith(FOLDER) && NAMES.contains(path.substring(FOLDER.length()));
  }

  static Answer get(String path) throws IOException {
    String name = path.equals("/") ? "index.html" : path.substring(FOLDER.length());
    return read("console/" + name, TYPES.get(name.substring(name.lastIndexOf('.') + 1)));
  }

  /** Returns the OpenAPI description of the API. */
  static Answer openApi() throws IOException {
    return read("openapi.json", Answer.JSON);
  }

  private static Answer read(String name, String type) throws IOException {
    try (InputStream file = ConsoleFiles.class.getResourceAsStream(name)) {
      if (file == null) {
        throw new IOException("[" + name + "] of the console is missing in this installation");
      }
      return new Answer(200, type, file.readAllBytes());
    }
  }
}
