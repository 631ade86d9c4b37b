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
import io.rulemaker.node.channel.PendingReply;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.runtime.MemberLoop;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;

/**
 * Collects this host's diagnostic data for a time range: logs, agent output, scheduler inputs,
 * state and configuration. Passwords, keys and parameters that agents declare private are redacted.
 */
public final class HostReport {
  private static final long RESPONSE_TIMEOUT_MS = 10_000;

  private static final long TIMEOUT_SECONDS = 30;

  /** The log directory used when the service does not run under systemd. */
  private static final Path LOGS = Path.of("/var/log/rulemaker");

  private final Path configuration;
  private final NodeConfig config;
  private final FileConfigurationStore store;
  private final MemberLoop member;
  private final Secrets secrets = new Secrets();

  /**
   * Creates a report collector.
   *
   * @param configuration the path of {@code node.yaml}
   */
  public HostReport(
      Path configuration, NodeConfig config, FileConfigurationStore store, MemberLoop member) {
    this.configuration = configuration;
    this.config = config;
    this.store = store;
    this.member = member;
  }

  /**
   * Writes the report.
   *
   * @param archive the file to create
   * @param fromMs the start of the time range, in ms since the Unix epoch
   */
  public void write(Path archive, long fromMs, long toMs) throws IOException {
    String yaml = Files.readString(configuration);
    secrets.collectFromText(yaml);
    Reply.State state = state();
    List<Reply.StoredVersion> versions = collectVersionHistory();
    if (state.cib() != null) {
      secrets.learn(state.cib());
    }
    Path part = archive.resolveSibling(archive.getFileName() + ".part");
    try (ArchiveWriter out = new ArchiveWriter(archive)) {
      out.add("node.yaml", secrets.without(yaml));
      out.add("state.txt", secrets.without(text(state)));
      out.add("history.txt", secrets.without(history(versions)));
      for (Path input : files(config.data().resolve("pengine"), fromMs, toMs)) {
        if (input.toString().endsWith(".bz2")) {
          addInput(out, input, part);
        }
      }
      // Written after the scheduler inputs, so that secrets found in those are redacted from the
      // logs too.
      if (state.cib() != null) {
        out.add("cib.xml", secrets.without(state.cib()));
      }
      for (Path log : files(config.agentLogs(), fromMs, Long.MAX_VALUE)) {
        addText(out, "agents/" + log.getFileName(), log, part);
      }
      for (Path log : files(LOGS, fromMs, Long.MAX_VALUE)) {
        addText(out, "log/" + log.getFileName(), log, part);
      }
      addOutput(out, "log/journal.log", part, journal(fromMs, toMs));
      addOutput(out, "host/addresses", part, List.of("ip", "-brief", "address"));
      addOutput(out, "host/disks", part, List.of("df", "-h"));
      addOutput(out, "host/system", part, List.of("uname", "-a"));
      addOutput(out, "host/load", part, List.of("uptime"));
      out.complete();
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private Reply.State state() throws IOException {
    if (PendingReply.get(answer -> member.ask(new Command.Query(), answer), RESPONSE_TIMEOUT_MS)
        instanceof Reply.State state) {
      return state;
    }
    throw new IOException("this member did not report its state");
  }

  private static List<String> journal(long fromMs, long toMs) {
    return List.of(
        "journalctl",
        "--no-pager",
        "--quiet",
        "--output=short-iso-precise",
        "--unit=rulemaker",
        "--since=@" + fromMs / 1000,
        "--until=@" + (toMs / 1000 + 1));
  }

  /**
   * Returns the configuration history and collects the secrets of each version for redaction, since
   * they may differ from the current ones.
   */
  private List<Reply.StoredVersion> collectVersionHistory() throws IOException {
    try {
      List<Reply.StoredVersion> versions = store.history(null);
      for (Reply.StoredVersion version : versions) {
        for (Reply.StoredVersion whole : store.history(version.version())) {
          secrets.learn(whole.configuration());
        }
      }
      return versions;
    } catch (StoreException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static String history(List<Reply.StoredVersion> versions) {
    StringBuilder text = new StringBuilder();
    for (Reply.StoredVersion storedVersion : versions) {
      text.append(
          "%s  %s  %s (%s)%n"
              .formatted(
                  storedVersion.version(),
                  storedVersion.written(),
                  storedVersion.what(),
                  storedVersion.origin()));
    }
    return text.toString();
  }

  private static String text(Reply.State state) throws IOException {
    StringBuilder text = new StringBuilder();
    text.append("version: ").append(Version.number()).append('\n');
    text.append("node: ").append(state.node()).append('\n');
    text.append("leader: ").append(state.leader()).append(", epoch ").append(state.epoch());
    text.append("\nquorate: ").append(state.quorate()).append('\n');
    text.append("connected: ").append(String.join(" ", state.members())).append('\n');
    text.append("settled: ").append(state.settled()).append('\n');
    state.links().forEach(link -> text.append("link: ").append(link).append('\n'));
    state.fencings().forEach(fencing -> text.append("fencing: ").append(fencing).append('\n'));
    state.notes().forEach(note -> text.append("note: ").append(note).append('\n'));
    return text.toString();
  }

  /**
   * Returns the sorted files in a directory that were last modified within a time range; empty if
   * the directory does not exist.
   */
  private static List<Path> files(Path directory, long fromMs, long toMs) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    List<Path> found = new ArrayList<>();
    try (Stream<Path> all = Files.list(directory)) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        long changedMs = Files.getLastModifiedTime(file).toMillis();
        if (changedMs >= fromMs && changedMs <= toMs) {
          found.add(file);
        }
      }
    }
    return found;
  }

  private void addInput(ArchiveWriter out, Path input, Path part) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try (InputStream in =
        new BZip2CompressorInputStream(new BufferedInputStream(Files.newInputStream(input)))) {
      in.transferTo(text);
    }
    Element cib;
    try {
      cib = CibReader.parse(text.toString(StandardCharsets.UTF_8), input.toString());
    } catch (CibException e) {
      return; // skip an unparsable file: it is useless and may contain secrets
    }
    secrets.learn(cib);
    try (BZip2CompressorOutputStream clean =
        new BZip2CompressorOutputStream(Files.newOutputStream(part))) {
      clean.write(secrets.without(cib).getBytes(StandardCharsets.UTF_8));
    }
    Files.setLastModifiedTime(part, Files.getLastModifiedTime(input));
    out.add("pengine/" + input.getFileName(), part);
  }

  private void addText(ArchiveWriter out, String name, Path file, Path part) throws IOException {
    // Read line by line: a log may be larger than the service's heap.
    try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1);
        BufferedWriter clean = Files.newBufferedWriter(part, StandardCharsets.ISO_8859_1)) {
      boolean key = false;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        key |= line.contains("-----BEGIN") && line.contains("PRIVATE KEY");
        clean.write(key ? "" : secrets.without(line));
        clean.write('\n');
        key &= !line.contains("-----END");
      }
    }
    Files.setLastModifiedTime(part, Files.getLastModifiedTime(file));
    out.add(name, part);
  }

  /**
   * Adds a program's output to the archive, or an error message if the program cannot be run. A
   * program that times out is killed, and its partial output is added.
   */
  private void addOutput(ArchiveWriter out, String name, Path part, List<String> command)
      throws IOException {
    Path outputFile = part.resolveSibling(part.getFileName() + ".out");
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(outputFile.toFile())
              .start();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
      addText(out, name, outputFile, part);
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
