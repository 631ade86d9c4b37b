package io.rulemaker.cli.node;

import static io.rulemaker.admin.common.AdminException.Kind.CANNOT_WRITE;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;

import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.live.Arguments;
import io.rulemaker.common.IoErrors;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.NodeKey;
import io.rulemaker.transport.identity.PublicNodeKey;
import io.rulemaker.transport.witness.BallotFiles;
import io.rulemaker.transport.witness.EnrolledClusters;
import io.rulemaker.transport.witness.WitnessAddress;
import io.rulemaker.transport.witness.WitnessServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the witness, which breaks the tie in clusters with an even number of members. */
@Command(
    name = "witness",
    description = {
      "Run a witness, the tie-breaker for an even number of members. If they split in half, the"
          + " witness votes for only one half. It runs on a separate machine, needs very few"
          + " resources, and serves the clusters that you enroll.",
      "  on the third machine:  rulemaker witness run",
      "  on either member:      rulemaker cluster keys list --own",
      "  on the third machine:  rulemaker witness enroll KEY",
      "  on either member:      rulemaker cluster witness add HOST"
    })
public final class WitnessCommand {
  private static final String KEY = "witness.key";

  /** The option that specifies the enrollment directory. */
  static final class EnrollmentOption {
    @Option(
        names = "--enrolled",
        paramLabel = "DIR",
        defaultValue = "/etc/rulemaker-witness",
        description =
            "Directory with a file for each enrolled cluster (default: ${DEFAULT-VALUE}).")
    Path directory;
  }

  @Command(
      name = "enroll",
      description =
          "Allow a cluster to use this witness. Takes effect without a restart. The"
              + " witness obtains the keys of the other members, and any later key changes, from"
              + " the enrolled member.",
      exitCodeList = {"64:invalid option or argument", "74:the directory is not writable"})
  void enroll(
      @Mixin Output output,
      @Mixin EnrollmentOption enrolled,
      @Parameters(
              paramLabel = "KEY",
              description =
                  "Public key of a member, as printed by 'cluster keys list --own' on that member.")
          String key) {
    output.rejectXml();
    try {
      PublicNodeKey member = Arguments.publicKey(key);
      boolean changed = !EnrolledClusters.isEnrolled(enrolled.directory, member);
      if (changed) {
        EnrolledClusters.enroll(enrolled.directory, member);
      }
      Path file = EnrolledClusters.fileOf(enrolled.directory, member);
      output.show(
          Map.of("changed", changed, "file", file.toString()),
          changed
              ? "Enrolled the cluster. To revert this, delete " + file
              : "Nothing to change: the cluster is enrolled in " + file);
    } catch (IOException e) {
      throw CANNOT_WRITE.exception(e, "Cannot write to '%s': %s", enrolled.directory, e);
    }
  }

  @Command(
      name = "run",
      description =
          "Run the witness in the foreground, logging to standard error. It needs no privileges."
              + " The witness keeps its state in the data directory;"
              + " never restore that directory from a backup. If the directory is lost, run"
              + " 'rulemaker cluster witness add' again in each cluster.",
      exitCodeList = {
        "64:invalid option or argument",
        "69:cannot listen on the address, or the key is invalid",
        "74:the data directory is not writable"
      })
  void run(
      @Option(
              names = "--listen",
              paramLabel = "HOST:PORT",
              defaultValue = "0.0.0.0:" + WitnessAddress.PORT,
              description = "Address on which to listen for members (default: ${DEFAULT-VALUE}).")
          String listen,
      @Option(
              names = "--data",
              paramLabel = "DIR",
              defaultValue = "/var/lib/rulemaker-witness",
              description = "Directory for persistent state (default: ${DEFAULT-VALUE}).")
          Path data,
      @Mixin EnrollmentOption enrolled) {
    ServiceLog.install();
    Logger log = LoggerFactory.getLogger(WitnessCommand.class);
    WitnessAddress where = address(listen);
    if (System.getProperty("user.name").equals("root")) {
      log.warn("The witness needs no privileges; run it as a user other than root");
    }
    try {
      BallotFiles files = new BallotFiles(data.resolve("clusters"));
      Path keyFile = data.resolve(KEY);
      if (!Files.exists(keyFile)) {
        NodeKey.create(KeyFiles.newClusterId(), "witness", Certificates.newKeyPair())
            .write(keyFile);
      }
      NodeKey key = NodeKey.read(keyFile);
      EnrolledClusters clusters =
          new EnrolledClusters(enrolled.directory, data.resolve("clusters"));
      try (WitnessServer server =
          new WitnessServer(
              new InetSocketAddress(where.host(), where.port()),
              key,
              clusters,
              files,
              WitnessReleaseSwitch.open(data))) {
        log.info(
            "Listening on {}; certificate fingerprint: {}",
            where.where(),
            WitnessAddress.fingerprint(key.certificate()));
        server.serve();
      }
    } catch (FileSystemException e) {
      throw CANNOT_WRITE.exception(e, "Cannot write '%s': %s", data, IoErrors.reason(e));
    } catch (IOException e) {
      throw UNAVAILABLE.exception(e);
    }
  }

  private static WitnessAddress address(String text) {
    try {
      return WitnessAddress.parse(text);
    } catch (IllegalArgumentException e) {
      throw INVALID_ARGUMENT.exception(e);
    }
  }
}
