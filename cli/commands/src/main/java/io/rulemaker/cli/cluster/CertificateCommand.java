package io.rulemaker.cli.cluster;

import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.https.HttpsSettings;
import io.rulemaker.node.https.ServerCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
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
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Manage the HTTPS certificate of this node. To use your own certificate"
          + " authority, have it issue a certificate, and put the chain and the unencrypted key"
          + " into one PEM file."
    })
public final class CertificateCommand {
  private final Console console;

  @ParentCommand private ClusterCommand cluster;

  public CertificateCommand(Console console) {
    this.console = console;
  }

  @Command(
      name = "make",
      mixinStandardHelpOptions = true,
      description = {
        "Create a self-signed certificate and key (mode 0600). It covers the names and"
            + " addresses of this host. Give clients the output of 'show' so that they can"
            + " trust it."
      })
  void make(
      @Mixin Output output,
      @Option(
              names = "--name",
              paramLabel = "NAME",
              description = "Add another name or address of this host. May be repeated.")
          List<String> names)
      throws CommandFailure {
    output.rejectXml();
    Path file = file();
    if (Files.exists(file)) {
      throw new CommandFailure(
          ExitCodes.EXISTS,
          "certificate [" + file + "] already exists; remove it to create a new one");
    }
    Set<String> all = new LinkedHashSet<>(names == null ? List.of() : names);
    all.addAll(localHostNames());
    for (String name : all) {
      if (!name.matches("[A-Za-z0-9._:-]+")) {
        throw new CommandFailure(ExitCodes.USAGE, "--name [" + name + "] is not a valid host name");
      }
    }
    try {
      ServerCertificate.make(file, all);
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.CANNOT_WRITE, e.getMessage(), e);
    }
    output.progress("Created " + file + " for " + String.join(", ", all) + ".");
    output.progress("Export it for clients: rulemaker cluster certificate show > " + trustName());
    output.show(Map.of("file", file.toString(), "names", all));
  }

  @Command(
      name = "show",
      mixinStandardHelpOptions = true,
      description = {
        "Print the certificate in PEM format, for use with --trust. Omits the key, and"
            + " starts with the expiry time and fingerprint."
      })
  int show(@Mixin Output output) throws CommandFailure {
    output.rejectXml();
    try {
      ServerCertificate certificate = ServerCertificate.read(file());
      String expires = certificate.chain().get(0).getNotAfter().toInstant().toString();
      String fingerprint = certificate.fingerprint();
      String pem = certificate.certificateChainPem();
      output.show(
          Map.of("expires", expires, "sha256", fingerprint, "pem", pem),
          () ->
              console.line(
                  "# Expires "
                      + expires
                      + "\n# SHA-256 "
                      + fingerprint
                      + "\n"
                      + pem.stripTrailing()));
      return ExitCodes.OK;
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
  }

  private String trustName() throws CommandFailure {
    return cluster.config().node() + ".pem";
  }

  private Path file() throws CommandFailure {
    HttpsSettings http = cluster.config().http();
    return http == null ? cluster.beside(HttpsSettings.CERTIFICATE) : http.certificate();
  }

  /** Returns the names and addresses of this host, and the node's name. */
  private Set<String> localHostNames() throws CommandFailure {
    NodeConfig config = cluster.config();
    Set<String> names = new LinkedHashSet<>(List.of(config.node()));
    try {
      names.add(InetAddress.getLocalHost().getHostName());
      names.add(InetAddress.getLocalHost().getCanonicalHostName());
    } catch (UnknownHostException e) {
      console.error("Cannot resolve this host's name; add names with --name if needed");
    }
    List<String> addresses = new ArrayList<>(config.addresses());
    if (config.http() != null) {
      addresses.addAll(config.http().listen());
    }
    for (String address : addresses) {
      String host = address.substring(0, address.lastIndexOf(':')).replaceAll("[\\[\\]]", "");
      if (!host.equals("0.0.0.0") && !host.equals("::")) {
        names.add(host);
      }
    }
    names.addAll(List.of("localhost", "127.0.0.1"));
    return names;
  }
}
