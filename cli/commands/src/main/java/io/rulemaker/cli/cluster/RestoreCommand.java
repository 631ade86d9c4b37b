package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.CANNOT_WRITE;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.yaml.YamlEditor;
import io.rulemaker.membership.store.DocumentFile;
import io.rulemaker.node.archive.ArchiveReader;
import io.rulemaker.node.config.ClusterFiles;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.node.https.ServerCertificate;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Restores this host as a member from an archive written by {@link BackupCommand}. */
@Command(
    name = "restore",
    description = {
      "Restore this host as a cluster member from an archive that 'cluster backup' wrote"
          + " on any host. Use this command to replace one permanently lost host, or all hosts.",
      "The host gets a new key. Run the printed 'cluster keys enroll' command on a member, or on"
          + " all other hosts if they are being restored too.",
      "The restored member does not vote until it has caught up from a quorum of other"
          + " members. If too few members are left for a quorum, start the restored member and"
          + " run 'cluster recover'."
    })
public final class RestoreCommand implements Callable<Integer> {

  @Mixin private Output output;
  @ParentCommand private ClusterCommand cluster;

  @Option(
      names = "--allow",
      paramLabel = "DIR",
      description =
          "Allow the archive to restore files under this directory. By default, only"
              + " files in the directory of node.yaml are restored. May be repeated.")
  private List<Path> allowed = new ArrayList<>();

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Name of this member (default: the member that wrote the backup).")
  private String node;

  @Parameters(paramLabel = "ARCHIVE", description = "Backup archive created by 'cluster backup'.")
  private Path archive;

  private long totalBytes;

  @Override
  public Integer call() throws CommandFailure {
    output.rejectXml();
    Path file = cluster.file().toAbsolutePath().normalize();
    if (Files.exists(file)) {
      throw ClusterFiles.exists(file);
    }
    Map<String, byte[]> entries = readEntries(file);
    Map<Path, byte[]> files = files(entries, file.getParent());
    String yaml = new String(files.getOrDefault(file, new byte[0]), UTF_8);
    boolean otherNode = node != null && !node.equals(NodeConfigReader.parse(file, yaml).node());
    if (otherNode) {
      yaml = new YamlEditor(yaml).put("node", node).text();
    }
    NodeConfig config = NodeConfigReader.parse(file, yaml);
    KeyList keyList = keyList(files, config);
    try {
      if (entries.containsKey(BackupCommand.DOCUMENT)) {
        ClusterFiles.storeInitialDocument(
            config.data(), DocumentFile.read(entries.get(BackupCommand.DOCUMENT)).restored());
      } else if (!config.role().isExecutor()) {
        output.console.warn(
            "warning: the archive has no cluster configuration; only another member can supply it");
      }
      files.put(file, yaml.getBytes(UTF_8));
      for (Map.Entry<Path, byte[]> each : files.entrySet()) {
        DurableFile.createDirectories(each.getKey().getParent());
        DurableFile.write(each.getKey(), each.getValue(), Access.PRIVATE);
      }
      Path certificate = config.http().certificate().toAbsolutePath().normalize();
      if (otherNode && files.containsKey(certificate)) {
        // The archived certificate belongs to the host that wrote the backup.
        Files.delete(certificate);
        ServerCertificate.make(certificate, config.certificateNames());
        output.progress("Created a self-signed HTTPS certificate for this host: " + certificate);
      }
    } catch (UnsupportedFormatException e) {
      throw unsupported(e);
    } catch (DocumentFile.CorruptFileException e) {
      throw INVALID_INPUT.exception(e, "'%s' is corrupt: %s", archive, e.getMessage());
    } catch (IOException e) {
      throw CANNOT_WRITE.exception(e, "Cannot restore the backup: %s", e);
    }
    config.addresses().stream()
        .flatMap(address -> AddressArgumentParser.whyNotLocal(address).stream())
        .forEach(
            problem ->
                output.console.warn(
                    "warning: %s. Correct it in '%s' before you start the service."
                        .formatted(problem, file)));
    HostKeys keys = new HostKeys(config);
    keys.create(Certificates.newKeyPair(), keyList);
    String enroll = keys.enrollCommand();
    output.progress("This host is " + config.node() + " of cluster " + config.cluster() + ".");
    output.progress("Admit it on a member, or on all other restored hosts: " + enroll);
    output.progress("Start it: systemctl enable --now rulemaker");
    output.progress(
        "It votes after it has caught up. If most or all members were restored, start them and"
            + " then run: rulemaker cluster recover");
    output.show(
        Map.of("node", config.node(), "cluster", config.cluster(), "enrollCommand", enroll));
    return ExitCodes.OK;
  }

  /** Reads the archive, and checks that it is a backup of the given {@code node.yaml}. */
  private Map<String, byte[]> readEntries(Path file) {
    Map<String, byte[]> entries = new LinkedHashMap<>();
    try {
      ArchiveReader.read(
          archive,
          (name, size, changedMs, content) -> {
            totalBytes += size;
            if (size > Limit.BACKUP.max() || totalBytes > Limit.BACKUP.max()) {
              throw new IOException(Limit.BACKUP.refusal());
            } else if (entries.size() == Limit.BACKUP_FILES.max()) {
              throw new IOException(Limit.BACKUP_FILES.refusal());
            }
            entries.put(name, content.readAllBytes());
          });
    } catch (IOException e) {
      throw AdminException.cannotRead(archive, e);
    }
    try {
      BackupCommand.FORMAT.check(text(entries, BackupCommand.VERSION));
    } catch (NumberFormatException e) {
      throw INVALID_INPUT.exception(
          e, "'%s' was not created by 'rulemaker cluster backup'.", archive);
    } catch (UnsupportedFormatException e) {
      throw unsupported(e);
    }
    String original = text(entries, BackupCommand.CONFIG);
    if (!original.equals(file.toString())) {
      throw INVALID_INPUT.exception(
          "'%s' is a backup of '%s', not of '%s'. Specify that path with --config.",
          archive, original.replaceAll("\\p{Cc}", "?"), file);
    }
    return entries;
  }

  private KeyList keyList(Map<Path, byte[]> files, NodeConfig config) {
    Path path = new KeyFiles(config.key().toAbsolutePath().normalize()).list();
    String corrupt = "Cannot restore '%s': its key list is missing or corrupt.".formatted(archive);
    try {
      KeyList list = KeyList.parse(new String(files.getOrDefault(path, new byte[0]), UTF_8));
      if (list.cluster().isEmpty()) {
        throw INVALID_INPUT.exception("%s", corrupt);
      }
      return list;
    } catch (UnsupportedFormatException e) {
      throw unsupported(e);
    } catch (IllegalArgumentException e) {
      throw INVALID_INPUT.exception(e, "%s", corrupt);
    }
  }

  private AdminException unsupported(UnsupportedFormatException e) {
    return INVALID_INPUT.exception(e, "Cannot restore '%s': %s.", archive, e.getMessage());
  }

  private static String text(Map<String, byte[]> entries, String name) {
    return new String(entries.getOrDefault(name, new byte[0]), UTF_8);
  }

  /**
   * Returns the files to write. Only the operator's options, not the archive, determine the allowed
   * destinations.
   */
  private Map<Path, byte[]> files(Map<String, byte[]> entries, Path directory) {
    List<Path> roots = new ArrayList<>(List.of(directory));
    allowed.forEach(root -> roots.add(root.toAbsolutePath().normalize()));
    Map<Path, byte[]> files = new LinkedHashMap<>();
    for (String name : entries.keySet()) {
      if (name.startsWith(BackupCommand.FILES + "/")) {
        Path path = Path.of(name.substring(BackupCommand.FILES.length()));
        if (roots.stream().noneMatch(path::startsWith)) {
          throw INVALID_INPUT.exception(
              "Nothing was restored: '%s' is outside '%s'. If you expect this file, specify its"
                  + " directory with --allow.",
              path, directory);
        }
        files.put(path, entries.get(name));
      }
    }
    return files;
  }
}
