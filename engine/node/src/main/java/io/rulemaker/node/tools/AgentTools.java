package io.rulemaker.node.tools;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.runtime.HostCommand;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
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
  public static final String SYSTEM_PATH =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** The maximum size of an atomic pipe write; writes up to this size are not interleaved. */
  private static final int ATOMIC_WRITE_BYTES = 4096;

  /** The name of the tools directory within the data directory. */
  public static final String DIRECTORY = "tools";

  private final Path pipes;
  private final Function<ToolCall, ToolCall.Result> handler;
  private final RandomAccessFile pipe;
  private final Thread thread = new DaemonThread(this::listen, "agent-tools");
  private final ExecutorService workers =
      Executors.newCachedThreadPool(task -> new DaemonThread(task, "agent-tool-call"));
  private volatile boolean closed;

  /**
   * Installs the tools and opens the request pipe.
   *
   * @param programs the directory for the tools; must allow execution, which {@code /run} does not
   *     on some hosts
   * @param pipes the directory for the pipes; accessible to root only
   * @param handler runs a call; may block, because each call has its own thread
   */
  public AgentTools(Path programs, Path pipes, Function<ToolCall, ToolCall.Result> handler)
      throws IOException {

    this.pipes = pipes.toAbsolutePath();
    this.handler = handler;
    writePrograms(programs.toAbsolutePath());
    recreateDirectory(this.pipes);
    Path requests = this.pipes.resolve("ask");
    HostCommand.run("mkfifo", "-m", "600", requests.toString());
    // Opened read-write so that the reader gets no EOF when the last caller closes the pipe.
    this.pipe = new RandomAccessFile(requests.toFile(), "rw");
  }

  private void writePrograms(Path programs) throws IOException {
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

  /** Returns the environment variables that agents need to find the tools in a directory. */
  public static Map<String, String> environment(Path programs) {
    return Map.of("PATH", programs + ":" + SYSTEM_PATH, "HA_SBIN_DIR", programs.toString());
  }

  public void start() {
    thread.start();
  }

  private void listen() {
    try (BufferedReader calls =
        new BufferedReader(
            new InputStreamReader(new FileInputStream(pipe.getFD()), StandardCharsets.UTF_8))) {
      String line;
      while ((line = calls.readLine()) != null && !closed) {
        handle(line);
      }
    } catch (IOException e) {
      if (!closed) {
        LOG.error(
            "Cannot read the request pipe; agents' calls to tools such as crm_attribute will fail:"
                + " {}",
            e.getMessage());
      }
    }
  }

  /**
   * Handles a request line, which consists of the process ID, tool, resource and arguments, each
   * followed by the separator 0x1F. Newlines within an argument are encoded as 0x1E.
   */
  private void handle(String line) {
    List<String> words = List.of(line.replace('\u001e', '\n').split("\u001f", -1));
    if (words.size() < 4 || !words.get(0).matches("\\d{1,10}")) {
      LOG.debug("Ignoring malformed agent tool request: {}", line);
      return;
    }
    ToolCall call = new ToolCall(words.get(1), words.get(2), words.subList(3, words.size() - 1));
    workers.execute(() -> reply(words.get(0), run(call)));
  }

  private ToolCall.Result run(ToolCall call) {
    try {
      return handler.apply(call);
    } catch (RuntimeException e) { // Always reply, because the agent is waiting for a result.
      LOG.error("Internal error while handling an agent's call to {}", call.tool(), e);
      return new ToolCall.Result(ExitCodes.INTERNAL, call.tool() + ": internal error");
    }
  }

  /** Writes a reply to the caller's pipe, or drops it if the caller has exited. */
  private void reply(String process, ToolCall.Result result) {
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
      LOG.warn(
          "Cannot send the result of a tool call to agent process {}; the call will time out:"
              + " {}",
          process,
          e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    closed = true;
    pipe.write('\n'); // wakes the reader
    PrivateFiles.delete(pipes);
  }
}
