package io.rulemaker.node.diagnostics;

import io.rulemaker.admin.common.Secrets;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.common.Version;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.node.archive.ArchiveWriter;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.node.config.NodeConfig;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;

/**
 * Collects this host's diagnostic data for a time range: logs, agent output, scheduler inputs,
 * state and configuration. Passwords, keys and parameters that agents declare private are redacted.
 */
public final class HostReport {
  private static final long RESPONSE_TIMEOUT_MS = 10_000;

  private static final long TIMEOUT_SECONDS = 30;
  private static final String JOURNAL =
      "journalctl --no-pager --quiet --output=short-iso-precise --unit=rulemaker"
          + " --since=@%s --until=@%s";

  /** The log directory used when the service does not run under systemd. */
  private static final Path LOGS = Path.of("/var/log/rulemaker");

  private final Secrets secrets = new Secrets();
  private final ArchiveWriter out;

  /**
   * A temporary file for the redacted content of one archive entry, because the entry's size must
   * be known before it is added.
   */
  private final Path part;

  private HostReport(ArchiveWriter out, Path part) {
    this.out = out;
    this.part = part;
  }

  /** The files and components from which a report is collected. */
  public record Source(
      Path nodeYaml, NodeConfig config, FileConfigurationStore store, MemberClient member) {
    /** Creates an archive for a time range in ms since the Unix epoch. */
    void write(Path archive, long fromMs, long toMs) throws IOException {
      Path part = archive.resolveSibling(archive.getFileName() + ".part");
      try (ArchiveWriter out = new ArchiveWriter(archive)) {
        new HostReport(out, part).collect(this, fromMs, toMs);
        out.complete();
      } catch (StoreException e) {
        throw new IOException(e.getMessage(), e);
      } finally {
        Files.deleteIfExists(part);
      }
    }
  }

  private void collect(Source source, long fromMs, long toMs) throws IOException, StoreException {
    if (!(source.member().await(new Command.Query(), RESPONSE_TIMEOUT_MS)
        instanceof Reply.State state)) {
      throw new IOException("this member did not report its state");
    }
    String yaml = Files.readString(source.nodeYaml());
    secrets.collectFromText(yaml);
    String history = history(source.store());
    if (state.cib() != null) {
      secrets.learn(state.cib());
    }
    out.add("node.yaml", secrets.without(yaml));
    out.add("state.txt", secrets.without(text(state)));
    out.add("history.txt", secrets.without(history));
    for (Path input : files(source.config().data().resolve("pengine"), fromMs, toMs)) {
      if (input.toString().endsWith(".bz2")) {
        addInput(input);
      }
    }
    // Add the CIB and logs last, so that secrets found in scheduler inputs are redacted there too.
    if (state.cib() != null) {
      out.add("cib.xml", secrets.without(state.cib()));
    }
    for (Path log : files(source.config().agentLogs(), fromMs, Long.MAX_VALUE)) {
      addText("agents/" + log.getFileName(), log);
    }
    for (Path log : files(LOGS, fromMs, Long.MAX_VALUE)) {
      addText("log/" + log.getFileName(), log);
    }
    addOutput("log/journal.log", JOURNAL.formatted(fromMs / 1000, toMs / 1000 + 1));
    addOutput("host/addresses", "ip -brief address");
    addOutput("host/disks", "df -h");
    addOutput("host/system", "uname -a");
    addOutput("host/load", "uptime");
  }

  /**
   * Lists the stored configuration versions, and collects their secrets so that old values are also
   * redacted.
   */
  private String history(FileConfigurationStore store) throws StoreException {
    StringBuilder text = new StringBuilder();
    for (Reply.StoredVersion each : store.history(null)) {
      // An executor stores versions without a configuration.
      store.history(each.version()).stream()
          .map(Reply.StoredVersion::configuration)
          .filter(Objects::nonNull)
          .forEach(secrets::learn);
      text.append(
          "%s  %s  %s (%s)%n"
              .formatted(
                  each.version(),
                  Objects.toString(each.written(), "unknown"),
                  each.what(),
                  each.origin()));
    }
    return text.toString();
  }

  private static String text(Reply.State state) {
    StringBuilder text = new StringBuilder();
    text.append("version: ").append(Version.number()).append('\n');
    text.append("node: ").append(state.node()).append('\n');
    text.append("leader: ").append(state.leader()).append(", term ").append(state.term());
    text.append("\nquorate: ").append(state.quorate()).append('\n');
    text.append("connected: ").append(String.join(" ", state.members())).append('\n');
    text.append("settled: ").append(state.settled()).append('\n');
    state.links().forEach(link -> text.append("link: ").append(link).append('\n'));
    state.fencings().forEach(fencing -> text.append("fencing: ").append(fencing).append('\n'));
    state.notes().forEach(note -> text.append("note: ").append(note).append('\n'));
    return text.toString();
  }

  /** Returns the sorted files in a directory that were last modified within a time range. */
  private static List<Path> files(Path directory, long fromMs, long toMs) {
    return Stream.ofNullable(directory.toFile().listFiles(File::isFile))
        .flatMap(Stream::of)
        .filter(file -> file.lastModified() >= fromMs && file.lastModified() <= toMs)
        .map(File::toPath)
        .sorted()
        .toList();
  }

  private void addInput(Path input) throws IOException {
    Element cib;
    try {
      cib = CibReader.read(input);
    } catch (CibException e) {
      return; // skip an unparsable file: it is useless and may contain secrets
    }
    secrets.learn(cib);
    try (BZip2CompressorOutputStream redacted =
        new BZip2CompressorOutputStream(Files.newOutputStream(part))) {
      redacted.write(secrets.without(cib).getBytes(StandardCharsets.UTF_8));
    }
    Files.setLastModifiedTime(part, Files.getLastModifiedTime(input));
    out.add("pengine/" + input.getFileName(), part);
  }

  private void addText(String name, Path file) throws IOException {
    // Read line by line: a log may be larger than the service's heap.
    try (BufferedReader lines =
            new BufferedReader(
                new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8));
        BufferedWriter redacted = Files.newBufferedWriter(part)) {
      boolean inPrivateKey = false;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        inPrivateKey |= line.contains("-----BEGIN") && line.contains("PRIVATE KEY");
        redacted.write(inPrivateKey ? "" : secrets.without(line));
        redacted.write('\n');
        inPrivateKey &= !line.contains("-----END");
      }
    }
    Files.setLastModifiedTime(part, Files.getLastModifiedTime(file));
    out.add(name, part);
  }

  /**
   * Runs a command and adds its output to the archive. The output is partial if the command times
   * out. If the command cannot be run, adds the error instead.
   */
  private void addOutput(String name, String command) throws IOException {
    Path outputFile = part.resolveSibling(part.getFileName() + ".out");
    try {
      Process process =
          new ProcessBuilder(command.split(" "))
              .redirectErrorStream(true)
              .redirectOutput(outputFile.toFile())
              .start();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
      addText(name, outputFile);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } catch (IOException e) {
      out.add(name, "unavailable: " + e.getMessage() + "\n");
    } finally {
      Files.deleteIfExists(outputFile);
    }
  }
}
