package io.rulemaker.cli.cluster;

import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.store.DocumentFile;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.node.archive.ArchiveWriter;
import io.rulemaker.node.config.LocalDirectory;
import io.rulemaker.node.config.NodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Writes everything that a new host of this cluster needs into one archive. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = {
      "Back up everything that a new host of this cluster needs. The archive contains"
          + " node.yaml and the other files in its directory, keys, certificates, policies"
          + " and the configuration. It allows a host to join the cluster, so only its owner"
          + " can read it."
    })
public final class BackupCommand implements Callable<Integer> {
  /** The name of the archive entry that holds the path of {@code node.yaml}. */
  static final String CONFIG = "config";

  /**
   * The name of the archive entry that holds the cluster configuration, in the members' storage
   * format.
   */
  static final String DOCUMENT = "document";

  /** The prefix of all other archive entries; it is followed by the file's absolute path. */
  static final String FILES = "files";

  private final Console console;

  @Mixin private Output output;

  @ParentCommand private ClusterCommand cluster;

  @Parameters(
      paramLabel = "ARCHIVE",
      description = "Archive to create, such as demo.tar.gz; must not exist.")
  private Path archive;

  public BackupCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CommandFailure {
    output.rejectXml();
    NodeConfig config = cluster.config();
    Path file = cluster.file().toAbsolutePath().normalize();
    try (ArchiveWriter out = new ArchiveWriter(archive)) {
      out.add(CONFIG, file.toString());
      Optional<MemberDocument> document =
          new FileConfigurationStore(
                  new LocalDirectory(config.data().resolve("cib")), console::error)
              .load();
      if (document.isPresent()) {
        out.add(DOCUMENT, new String(DocumentFile.write(document.get()), StandardCharsets.UTF_8));
      }
      for (Path entry : files(file, config)) {
        out.add(FILES + entry, entry);
      }
      out.complete();
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(ExitCodes.EXISTS, "[" + archive + "] already exists", e);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.CANNOT_WRITE, "cannot create the backup: " + e.getMessage(), e);
    } catch (StoreException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
    output.progress(
        "written to "
            + archive
            + "; to restore it on a new host, run: rulemaker cluster restore ARCHIVE");
    output.show(Map.of("file", archive.toString()));
    return ExitCodes.OK;
  }

  private static TreeSet<Path> files(Path file, NodeConfig config) throws IOException {
    List<Path> roots = new ArrayList<>(List.of(file.getParent(), config.key()));
    roots.addAll(config.policies());
    if (config.http() != null) {
      roots.add(config.http().certificate());
      roots.add(config.http().users());
    }
    TreeSet<Path> files = new TreeSet<>();
    for (Path root : roots) {
      if (Files.exists(root)) {
        try (Stream<Path> below = Files.walk(root.toAbsolutePath().normalize())) {
          below.filter(Files::isRegularFile).forEach(files::add);
        }
      }
    }
    files.removeIf(entry -> entry.startsWith(config.data().toAbsolutePath()));
    return files;
  }
}
