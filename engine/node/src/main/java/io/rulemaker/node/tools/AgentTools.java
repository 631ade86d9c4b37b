package io.rulemaker.node.tools;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.common.command.ExitCodes;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides replacements for the Pacemaker tools that agents call, such as {@code crm_attribute}.
 * All of them are one shell script that passes its arguments to the service through a named pipe,
 * because starting a JVM for each call would take longer than the agent itself. Unlike a socket, a
 * named pipe works in every shell.
 */
public final class AgentTools implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AgentTools.class);

  private static final String SCRIPT = "agent-tool";
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** The maximum size of an atomic pipe write; writes up to this size are not interleaved. */
  private static final int ATOMIC_WRITE_BYTES = 4096;

  private final Path programs;

  /** The name of the tools directory within the data directory. */
  public static final String DIRECTORY = "tools";

  private final Path pipes;
  private final BiConsumer<ToolCall, Consumer<ToolCall.Result>> handler;
  private final RandomAccessFile pipe;
  private final Thread thread = new DaemonThread(this::listen, "agent-tools");
  private volatile boolean closed;

  /**
   * Installs the tools and opens the request pipe.
   *
   * @param programs the directory for the tools; must allow execution, which {@code /run} does not
   *     on some hosts
   * @param pipes the directory for the pipes; accessible to root only
   * @param handler handles a call and invokes the result callback once, on any thread
   */
  public AgentTools(
      Path programs, Path pipes, BiConsumer<ToolCall, Consumer<ToolCall.Result>> handler)
      throws IOException {
    this.programs = programs.toAbsolutePath();
    this.pipes = pipes.toAbsolutePath();
    this.handler = handler;
    writePrograms();
    recreateDirectory(this.pipes);
    Path ask = this.pipes.resolve("ask");
    makePipe(ask);
    // Opened read-write so that the reader gets no EOF when the last caller closes the pipe.
    this.pipe = new RandomAccessFile(ask.toFile(), "rw");
  }

  private void writePrograms() throws IOException {
    recreateDirectory(programs);
    String text;
    try (InputStream script = AgentTools.class.getResourceAsStream(SCRIPT)) {
      text = new String(script.readAllBytes(), StandardCharsets.UTF_8);
    }
    Path program = programs.resolve(SCRIPT);
    Files.writeString(program, text.replace("@PIPES@", pipes.toString()));
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    for (String name : ToolCommands.NAMES) {
      Files.createSymbolicLink(programs.resolve(name), Path.of(SCRIPT));
    }
  }

  /** Recreates a directory as empty and accessible to root only. */
  private static void recreateDirectory(Path directory) throws IOException {
    PrivateFiles.delete(directory);
    Files.createDirectories(directory, PrivateFiles.DIRECTORY_PERMISSIONS);
  }

  private static void makePipe(Path pipe) throws IOException {
    try {
      Process made = new ProcessBuilder("mkfifo", "-m", "600", pipe.toString()).start();
      if (!made.waitFor(10, TimeUnit.SECONDS) || made.exitValue() != 0) {
        throw new IOException("cannot create pipe [" + pipe + "]: mkfifo failed");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("cannot create pipe [" + pipe + "]: interrupted", e);
    }
  }

  /** Returns the environment variables that agents need to find the tools. */
  public Map<String, String> environment() {
    return environment(programs);
  }

  /**
   * Returns the environment variables that agents need to find the tools in the given directory.
   */
  public static Map<String, String> environment(Path programs) {
    return Map.of("PATH", programs + ":" + PATH, "HA_SBIN_DIR", programs.toString());
  }

  public void start() {
    thread.start();
  }

  private void listen() {
    try (BufferedReader calls =
        new BufferedReader(
            new InputStreamReader(new FileInputStream(pipe.getFD()), StandardCharsets.UTF_8))) {
      String line;
      while (!closed && (line = calls.readLine()) != null) {
        take(line);
      }
    } catch (IOException e) {
      if (!closed) {
        LOG.error(
            "Cannot read the agent tool pipe; tool calls from agents will fail: {}",
            e.getMessage());
      }
    }
  }

  /**
   * Handles one request line: process ID, tool, resource and arguments, each terminated by a unit
   * separator.
   */
  private void take(String line) {
    String[] words = line.split("\u001f", -1);
    if (words.length < 4 || !words[0].matches("\\d{1,10}")) {
      LOG.debug("Ignoring malformed agent tool request: {}", line);
      return;
    }
    List<String> arguments = new ArrayList<>();
    for (String word : Arrays.asList(words).subList(3, words.length - 1)) {
      arguments.add(word.replace('\u001e', '\n'));
    }
    ToolCall call = new ToolCall(words[1], words[2], arguments);
    try {
      handler.accept(call, result -> answer(words[0], result));
    } catch (RuntimeException e) { // keep serving other agents
      LOG.error("Internal error while handling an agent's call to [{}]", call.tool(), e);
      answer(words[0], new ToolCall.Result(ExitCodes.INTERNAL, call.tool() + ": internal error"));
    }
  }

  /**
   * Writes a reply. The caller keeps its pipe open for reading and writing; if it has exited, the
   * reply is dropped.
   */
  private void answer(String process, ToolCall.Result result) {
    Path reply = pipes.resolve("reply-" + process);
    if (!Files.exists(reply)) {
      return;
    }
    byte[] output = result.output().getBytes(StandardCharsets.UTF_8);
    try {
      String head = result.exitCode() + " ";
      if (output.length + 16 > ATOMIC_WRITE_BYTES || result.output().indexOf('\n') >= 0) {
        Files.write(pipes.resolve("reply-" + process + ".out"), output);
        head += "file\n";
      } else {
        head += "line " + result.output() + "\n";
      }
      try (RandomAccessFile to = new RandomAccessFile(reply.toFile(), "rw")) {
        to.write(head.getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      LOG.warn("Failed to reply to an agent's tool call: {}", e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    closed = true;
    pipe.write('\n'); // wakes the reader
    PrivateFiles.delete(pipes);
  }
}
