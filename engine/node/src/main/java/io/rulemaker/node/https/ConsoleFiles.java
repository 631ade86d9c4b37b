package io.rulemaker.node.https;

import static org.eclipse.jetty.http.HttpStatus.NOT_FOUND_404;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import org.eclipse.jetty.http.MimeTypes;

/** The static files of the web console, which loads nothing from other sites. */
final class ConsoleFiles {
  /** The content security policy: allows only the console's own files and forbids framing. */
  static final String SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private ConsoleFiles() {}

  static void send(Exchange exchange, String name) throws IOException {
    try {
      byte[] content = read(name);
      exchange.send(MimeTypes.DEFAULTS.getMimeByExtension(name) + ";charset=utf-8", content);
    } catch (FileNotFoundException e) {
      throw new HttpError(NOT_FOUND_404, e.getMessage(), e);
    }
  }

  static byte[] read(String name) throws IOException {
    boolean valid = name.matches("[a-z][a-z.]*\\.(css|html|js|svg)");
    try (InputStream in =
        valid ? ConsoleFiles.class.getResourceAsStream("console/" + name) : null) {
      if (in == null) {
        throw new FileNotFoundException("The console has no file '" + name + "'.");
      }
      return in.readAllBytes();
    }
  }
}
