package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.node.https.ServerCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Creates and shows the certificate of this node's HTTPS server. */
@Command(
    name = "certificate",
    description =
        "Manage the HTTPS certificate of this node. To use a certificate from your own"
            + " certificate authority, put the certificate chain and the unencrypted key into"
            + " one PEM file.")
public final class CertificateCommand {

  @ParentCommand private ClusterCommand cluster;

  @Command(
      name = "make",
      description =
          "Create a self-signed certificate and key (mode 0600). The certificate is valid"
              + " for the names and addresses of this host. Export it with 'rulemaker cluster"
              + " certificate show', and pass that file to clients with --trust.")
  void make(
      @Mixin Output output,
      @Option(
              names = "--name",
              paramLabel = "NAME",
              description =
                  "Make the certificate valid for this additional host name or IP address. May be"
                      + " repeated.")
          List<String> names)
      throws CommandFailure, IOException {
    output.rejectXml();
    Path file = cluster.config().http().certificate();
    if (Files.exists(file)) {
      throw ALREADY_EXISTS.exception(
          "Certificate '%s' already exists. Remove it to create a new one.", file);
    }
    Set<String> all = new LinkedHashSet<>(names == null ? List.of() : names);
    all.addAll(cluster.config().certificateNames());
    for (String name : all) {
      if (!name.matches("[A-Za-z0-9._:-]+")) {
        throw INVALID_ARGUMENT.exception(
            "Invalid --name '%s': expected a host name or address.", name);
      }
    }
    ServerCertificate.make(file, all);
    output.progress("Created " + file + " for " + String.join(", ", all) + ".");
    String export = cluster.config().node() + ".pem";
    output.progress("Export it for clients: rulemaker cluster certificate show > " + export);
    output.show(Map.of("file", file.toString(), "names", all));
  }

  @Command(
      name = "show",
      description =
          "Print the certificate in PEM format, for use with --trust. Omits the key, and starts"
              + " with the expiry time and fingerprint.")
  void show(@Mixin Output output) throws CommandFailure {
    output.rejectXml();
    try {
      ServerCertificate certificate = ServerCertificate.read(cluster.config().http().certificate());
      String expires = certificate.chain().get(0).getNotAfter().toInstant().toString();
      String fingerprint = certificate.fingerprint();
      String pem = certificate.certificateChainPem();
      output.show(
          Map.of("expires", expires, "sha256", fingerprint, "pem", pem),
          List.of("# Expires " + expires, "# SHA-256 " + fingerprint, pem.stripTrailing()));
    } catch (IOException | GeneralSecurityException e) {
      throw INVALID_INPUT.exception(e);
    }
  }
}
