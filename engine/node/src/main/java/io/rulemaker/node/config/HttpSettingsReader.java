package io.rulemaker.node.config;

import static java.util.Objects.requireNonNullElse;

import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.node.https.HttpsSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Reads the {@code http} section of {@code node.yaml}. */
final class HttpSettingsReader {
  /** The section as parsed, before validation. */
  record Written(List<String> listen, String certificate, String users) {}

  private HttpSettingsReader() {}

  /**
   * Validates the section. Returns null if it is absent, which disables the HTTPS server.
   *
   * @param paths resolves a path given in the file
   */
  static HttpsSettings check(YamlFile yaml, Written written, Function<String, Path> paths)
      throws YamlException {
    if (written == null) {
      return null;
    }
    if (written.listen().isEmpty()) {
      throw yaml.invalid("/http/listen", "is required; specify host:port");
    }
    MemberAddresses.checkAddresses(yaml, "/http/listen", written.listen());
    return new HttpsSettings(
        written.listen(),
        paths.apply(requireNonNullElse(written.certificate(), HttpsSettings.CERTIFICATE)),
        paths.apply(requireNonNullElse(written.users(), HttpsSettings.USERS)));
  }
}
