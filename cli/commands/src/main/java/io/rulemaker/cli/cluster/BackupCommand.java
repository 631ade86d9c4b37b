package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.CANNOT_WRITE;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.value.FormatVersion;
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
import io.rulemaker.transport.identity.KeyFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Writes a backup archive with all files needed to restore a host of this cluster. */
@Command(
    name = "backup",
    description =
        "Create a backup archive from which 'cluster restore' can rebuild a member. The archive"
            + " contains the cluster configuration, policies, certificates, and all files in the directory of node.yaml except the private key of this node."
            + " Keep the archive secret: it contains passwords. Only its owner can read the file.")
public final class BackupCommand implements Callable<Integer> {
  static final FormatVersion FORMAT = new FormatVersion("backup", 1);

  /** The name of the archive entry that holds the format version. */
  static final String VERSION = "format";

  /** The name of the archive entry that holds the path of {@code node.yaml}. */
  static final String CONFIG = "config";

  /** The name of the archive entry that holds the CIB, in the members' storage format. */
  static final String DOCUMENT = "document";

  /** The prefix of all other archive entries; it is followed by the file's absolute path. */
  static final String FILES = "files";

  @Mixin private Output output;

  @ParentCommand private ClusterCommand cluster;

  @Parameters(
      paramLabel = "ARCHIVE",
      description = "Archive to create, such as demo.tar.gz; must not exist.")
  private Path archive;

  @Override
  public Integer call() throws CommandFailure {
    output.rejectXml();
    NodeConfig config = cluster.config();
    Path file = cluster.file().toAbsolutePath().normalize();
    try (ArchiveWriter out = new ArchiveWriter(archive)) {
      out.add(VERSION, String.valueOf(FORMAT.number()));
      out.add(CONFIG, file.toString());
      LocalDirectory stored = new LocalDirectory(config.data().resolve("cib"));
      Optional<MemberDocument> document =
          new FileConfigurationStore(stored, output.console::error).load();
      if (document.isPresent()) {
        out.add(DOCUMENT, new String(DocumentFile.write(document.get()), StandardCharsets.UTF_8));
      }
      TreeSet<Path> files = files(file, config);
      requireRestorable(files, document.map(each -> DocumentFile.write(each).length).orElse(0));
      for (Path entry : files) {
        out.add(FILES + entry, entry);
      }
      out.complete();
    } catch (FileAlreadyExistsException e) {
      throw AdminException.cannotWrite(archive, e);
    } catch (IOException e) {
      throw CANNOT_WRITE.exception(e, "Cannot create the backup: %s", e.getMessage());
    } catch (StoreException e) {
      throw INVALID_INPUT.exception(e);
    }
    output.show(
        Map.of("file", archive.toString()),
        "Wrote "
            + archive
            + ". To restore it on a new host, run: rulemaker cluster restore ARCHIVE");
    return ExitCodes.OK;
  }

  /** Leaves a margin for the entries that describe the backup. */
  private static void requireRestorable(Set<Path> files, long documentBytes) throws IOException {
    long bytes = documentBytes + (8 << 10);
    for (Path file : files) {
      bytes += Files.size(file);
    }
    Optional<String> violation =
        Limit.BACKUP.violation(bytes).or(() -> Limit.BACKUP_FILES.violation(files.size() + 3L));
    if (violation.isPresent()) {
      throw new IOException(
          violation.get()
              + "; move unrelated files out of the directories of node.yaml and the policies");
    }
  }

  private static TreeSet<Path> files(Path file, NodeConfig config) throws IOException {
    KeyFiles keys = new KeyFiles(config.key().toAbsolutePath().normalize());
    List<Path> roots = new ArrayList<>(List.of(file.getParent(), keys.list()));
    roots.addAll(config.policies());
    roots.add(config.http().certificate());
    TreeSet<Path> files = new TreeSet<>();
    for (Path root : roots) {
      if (Files.exists(root)) {
        try (Stream<Path> below = Files.walk(root.toAbsolutePath().normalize())) {
          below.filter(Files::isRegularFile).forEach(files::add);
        }
      }
    }
    files.removeIf(entry -> entry.startsWith(config.data().toAbsolutePath()));
    files.removeAll(List.of(keys.key(), keys.lock()));
    return files;
  }
}
