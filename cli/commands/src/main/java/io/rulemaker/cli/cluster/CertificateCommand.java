package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import com.google.common.net.InetAddresses;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.https.ServerCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Shows the certificate of this node's HTTPS server, and creates it if it is missing. */
@Command(
    name = "certificate",
    description = {
      "Print the HTTPS certificate of this node in PEM format, for use with --trust. Omits the key,"
          + " and starts with the expiry time and fingerprint.",
      "If the node has no certificate, first create a self-signed one for the names and addresses of"
          + " this host. To use your own certificate authority, put the certificate chain and the"
          + " unencrypted key into one PEM file."
    })
public final class CertificateCommand implements Callable<Integer> {
  @ParentCommand private ClusterCommand cluster;
  @Mixin private Output output;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description =
          "Make a new certificate valid for this additional host name or IP address. May be repeated.")
  private List<String> names = new ArrayList<>();

  @Override
  public Integer call() throws CommandFailure, IOException {
    output.rejectXml();
    NodeConfig config = cluster.config();
    Path file = config.http().certificate();
    boolean changed = !Files.exists(file);
    if (changed) {
      create(file, config);
    }
    show(file, changed);
    return ExitCodes.OK;
  }

  private void create(Path file, NodeConfig config) throws IOException {
    Set<String> all = new LinkedHashSet<>(names);
    all.addAll(config.certificateNames());
    for (String name : all) {
      if (!name.matches("[A-Za-z0-9._:-]+")) {
        throw INVALID_ARGUMENT.exception(
            "Invalid --name '%s': expected a host name or address.", name);
      }
    }
    ServerCertificate.make(file, all);
    output.console.warn("Created " + file + " for " + String.join(", ", all) + ".");
  }

  /** Fails if an existing certificate lacks a requested name. */
  private void requireNames(Path file, X509Certificate certificate) throws CertificateException {
    Collection<List<?>> entries = certificate.getSubjectAlternativeNames();
    List<String> valid =
        entries == null
            ? List.of()
            : entries.stream().map(it -> canonical(it.get(1).toString())).toList();
    if (!names.stream().map(CertificateCommand::canonical).allMatch(valid::contains)) {
      throw ALREADY_EXISTS.exception(
          "Certificate '%s' already exists. Remove it to create one with other names.", file);
    }
  }

  private static String canonical(String name) {
    return InetAddresses.isInetAddress(name)
        ? InetAddresses.toAddrString(InetAddresses.forString(name))
        : name.toLowerCase(Locale.ROOT);
  }

  private void show(Path file, boolean changed) {
    try {
      ServerCertificate certificate = ServerCertificate.read(file);
      requireNames(file, certificate.chain().get(0));
      String expires = certificate.chain().get(0).getNotAfter().toInstant().toString();
      String fingerprint = certificate.fingerprint();
      String pem = certificate.certificateChainPem();
      output.show(
          Map.of("changed", changed, "expires", expires, "sha256", fingerprint, "pem", pem),
          List.of("# Expires " + expires, "# SHA-256 " + fingerprint, pem.stripTrailing()));
    } catch (IOException | GeneralSecurityException e) {
      throw INVALID_INPUT.exception(e);
    }
  }
}
