package io.rulemaker.cli.node;

import io.rulemaker.cli.archive.ArchiveReader;
import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.store.DocumentFile;
import io.rulemaker.transport.DurableFile;
import io.rulemaker.transport.DurableFile.Access;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes this host a member again from an archive of {@link BackupCommand}. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = {
      "Makes this host a member of a cluster by an archive that 'cluster backup' wrote on any of"
          + " its hosts: in place of a host that is lost for good, or of all of them.",
      "The restored member does not vote until it has caught up from a quorum of other members. If too few of them are left, run 'cluster recover' after starting it."
    })
public final class RestoreCommand implements Callable<Integer> {
  private final Console console;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Which member this host is (default: the one where the backup was made).")
  private String node;

  @Parameters(paramLabel = "ARCHIVE")
  private Path archive;

  public RestoreCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CommandFailure {
    Map<String, byte[]> parts = new LinkedHashMap<>();
    try {
      ArchiveReader.read(
          archive, (name, size, changedMs, content) -> parts.put(name, content.readAllBytes()));
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT, "[" + archive + "] cannot be read: " + e.getMessage(), e);
    }
    if (!parts.containsKey(BackupCommand.CONFIG)) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT, "[" + archive + "] was not written by 'rulemaker cluster backup'");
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
        ClusterFiles.storeFirst(
            config.data(), DocumentFile.read(parts.get(BackupCommand.DOCUMENT)).restored());
      }
      console.line("This host is " + config.node() + " of cluster " + config.cluster() + ".");
      console.line("Start it: systemctl enable --now rulemaker");
      console.line(
          "It votes after it has caught up. If most or all members were restored, start them and then run: rulemaker cluster recover");
      return ExitCodes.OK;
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.CANNOT_WRITE, "cannot be restored: " + e, e);
    } catch (DocumentFile.Damaged e) {
      throw new CommandFailure(
          ExitCodes.BAD_INPUT, "[" + archive + "] is damaged: " + e.getMessage(), e);
    }
  }

  private static NodeConfig config(Path file) throws CommandFailure, IOException {
    try {
      return NodeConfigReader.read(file);
    } catch (CommandFailure e) {
      Files.delete(file); // or the next attempt would find a member here
      throw e;
    }
  }

  private static String text(Map<String, byte[]> parts, String name) {
    return new String(parts.getOrDefault(name, new byte[0]), StandardCharsets.UTF_8);
  }

  private static void write(Path file, byte[] content) throws IOException {
    if (!file.normalize().equals(file)) {
      throw new IOException("[" + file + "] is no plain path");
    }
    DurableFile.createDirectories(file.getParent());
    DurableFile.write(file, content, Access.PRIVATE);
  }
}
