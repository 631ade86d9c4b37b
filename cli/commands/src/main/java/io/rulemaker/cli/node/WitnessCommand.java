package io.rulemaker.cli.node;

import static io.rulemaker.admin.common.AdminException.Kind.CANNOT_WRITE;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.UNAVAILABLE;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.ClusterKey;
import io.rulemaker.transport.witness.BallotFiles;
import io.rulemaker.transport.witness.WitnessAddress;
import io.rulemaker.transport.witness.WitnessServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Manages the witness, which provides the third vote in two-member clusters. */
@Command(
    name = "witness",
    description = {
      "Run a witness, the tie-breaker for two-node clusters. If the nodes are partitioned, the"
          + " witness votes for only one of them. It runs on a third machine, needs very few"
          + " resources, and serves any number of clusters.",
      "  on the third machine:  rulemaker witness run",
      "  on either member:      rulemaker cluster witness add HOST"
    })
public final class WitnessCommand {
  private static final String KEY = "witness.key";

  @Command(
      name = "run",
      description =
          "Run the witness in the foreground, logging to standard error. Clusters do not have to"
              + " be registered in advance. The witness keeps its state in the data directory;"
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
          Path data) {
    Logger log = LoggerFactory.getLogger(WitnessCommand.class);
    WitnessAddress where = address(listen);
    try {
      BallotFiles files = new BallotFiles(data.resolve("clusters"));
      Path keyFile = data.resolve(KEY);
      if (!Files.exists(keyFile)) {
        ClusterKey.generate(keyFile);
      }
      ClusterKey key = ClusterKey.read(keyFile);
      try (WitnessServer server =
          new WitnessServer(new InetSocketAddress(where.host(), where.port()), key, files)) {
        log.info(
            "Listening on {}; certificate fingerprint: {}",
            where.where(),
            WitnessAddress.fingerprint(key.certificate()));
        server.serve();
      }
    } catch (FileSystemException e) {
      throw CANNOT_WRITE.exception(e, "Cannot write '%s': %s", data, e.getMessage());
    } catch (LinkException | IOException e) {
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
