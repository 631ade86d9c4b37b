package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.CANNOT_WRITE;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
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
    description = {
      "Restore this host as a cluster member from an archive that 'cluster backup' wrote"
          + " on any host. Use this command to replace one permanently lost host, or all hosts.",
      "The restored member does not vote until it has caught up from a quorum of other"
          + " members. If too few members are left for a quorum, start the restored member and"
          + " run 'cluster recover'."
    })
public final class RestoreCommand implements Callable<Integer> {

  @Mixin private Output output;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Name of this member (default: the member that wrote the backup).")
  private String node;

  @Parameters(paramLabel = "ARCHIVE", description = "Backup archive created by 'cluster backup'.")
  private Path archive;

  @Override
  public Integer call() throws CommandFailure {
    output.rejectXml();
    Map<String, byte[]> parts = new LinkedHashMap<>();
    try {
      ArchiveReader.read(
          archive, (name, size, changedMs, content) -> parts.put(name, content.readAllBytes()));
    } catch (IOException e) {
      throw AdminException.cannotRead(archive, e);
    }
    if (!parts.containsKey(BackupCommand.CONFIG)) {
      throw INVALID_INPUT.exception("'%s' was not created by 'rulemaker cluster backup'.", archive);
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
          "It votes after it has caught up. If most or all members were restored, start them and"
              + " then run: rulemaker cluster recover");
      output.show(Map.of("node", config.node(), "cluster", config.cluster()));
      return ExitCodes.OK;
    } catch (IOException e) {
      throw CANNOT_WRITE.exception(e, "Cannot restore the backup: " + e);
    } catch (DocumentFile.CorruptFileException e) {
      throw INVALID_INPUT.exception(e, "'%s' is corrupt: %s", archive, e.getMessage());
    }
  }

  private static NodeConfig config(Path file) throws CommandFailure, IOException {
    try {
      return NodeConfigReader.read(file);
    } catch (CommandFailure e) {
      Files.delete(file); // Remove node.yaml so that the restore can be retried.
      throw e;
    }
  }

  private static String text(Map<String, byte[]> parts, String name) {
    return new String(parts.getOrDefault(name, new byte[0]), StandardCharsets.UTF_8);
  }

  private static void write(Path file, byte[] content) throws IOException {
    if (!file.normalize().equals(file)) {
      throw new IOException("unsafe path '" + file + "' in the archive");
    }
    DurableFile.createDirectories(file.getParent());
    DurableFile.write(file, content, Access.PRIVATE);
  }
}
