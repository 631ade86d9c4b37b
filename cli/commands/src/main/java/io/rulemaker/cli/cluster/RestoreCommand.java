package io.rulemaker.cli.cluster;

import io.rulemaker.cli.console.Output;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.store.DocumentFile;
import io.rulemaker.node.archive.ArchiveReader;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores this host as a member from an archive written by {@link BackupCommand}. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = {
      "Restore this host as a cluster member from an archive that 'cluster backup'"
          + " wrote on any host. Use it to replace one permanently lost host, or all hosts.",
      "The restored member does not vote until it has caught up from a quorum of other members. If too few of them are left, run 'cluster recover' after starting it."
    })
public final class RestoreCommand implements Callable<Integer> {

  @Mixin private Output output;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description =
          "Member to restore this host as (default: the one on which the backup was made).")
  private String node;

  @Parameters(paramLabel = "ARCHIVE")
  private Path archive;

  @Override
  public Integer call() throws CommandFailure {
    output.rejectXml();
    Map<String, byte[]> parts = new LinkedHashMap<>();
    try {
      ArchiveReader.read(
          archive, (name, size, changedMs, content) -> parts.put(name, content.readAllBytes()));
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT, "cannot read [" + archive + "]: " + e.getMessage(), e);
    }
    if (!parts.containsKey(BackupCommand.CONFIG)) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT, "[" + archive + "] was not created by 'rulemaker cluster backup'");
    }
    Path file = Path.of(text(parts, BackupCommand.CONFIG));
    if (Files.exists(file)) {
      throw ClusterFiles.exists(file);
    }
    if (node != null) {
      String yaml = text(parts, BackupCommand.FILES + file);
      parts.put(
          BackupCommand.FILES + file,
          yaml.replaceFirst("(?m)^node:.*$", "node: " + node).getBytes(StandardCharsets.UTF_8));
    }
    try {
      for (Map.Entry<String, byte[]> part : parts.entrySet()) {
        if (part.getKey().startsWith(BackupCommand.FILES + "/")) {
          write(Path.of(part.getKey().substring(BackupCommand.FILES.length())), part.getValue());
        }
      }
      NodeConfig config = config(file);
      if (parts.containsKey(BackupCommand.DOCUMENT)) {
        ClusterFiles.storeInitialDocument(
            config.data(), DocumentFile.read(parts.get(BackupCommand.DOCUMENT)).restored());
      }
      output.progress("This host is " + config.node() + " of cluster " + config.cluster() + ".");
      output.progress("Start it: systemctl enable --now rulemaker");
      output.progress(
          "It votes after it has caught up. If most or all members were restored, start them and then run: rulemaker cluster recover");
      output.show(Map.of("node", config.node(), "cluster", config.cluster()));
      return ExitCodes.OK;
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.CANNOT_WRITE, "cannot restore the backup: " + e, e);
    } catch (DocumentFile.CorruptFileException e) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT, "[" + archive + "] is corrupt: " + e.getMessage(), e);
    }
  }

  private static NodeConfig config(Path file) throws CommandFailure, IOException {
    try {
      return NodeConfigReader.read(file);
    } catch (CommandFailure e) {
      Files.delete(file); // otherwise a retry would fail because node.yaml already exists
      throw e;
    }
  }

  private static String text(Map<String, byte[]> parts, String name) {
    return new String(parts.getOrDefault(name, new byte[0]), StandardCharsets.UTF_8);
  }

  private static void write(Path file, byte[] content) throws IOException {
    if (!file.normalize().equals(file)) {
      throw new IOException("unsafe path [" + file + "] in the archive");
    }
    DurableFile.createDirectories(file.getParent());
    DurableFile.write(file, content, Access.PRIVATE);
  }
}
