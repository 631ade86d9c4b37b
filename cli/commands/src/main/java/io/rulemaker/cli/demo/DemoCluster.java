package io.rulemaker.cli.demo;

import static io.rulemaker.cli.demo.DemoFiles.NODES;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.common.HostPort;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.channel.SocketConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The processes of a demo. A guard process kills them and deletes their files when its pipe from
 * this process closes, so cleaning up works in the same way after Ctrl-C and after SIGKILL.
 */
final class DemoCluster implements AutoCloseable {
  private static final int LOG_LINES = 10;

  final DemoFiles files;
  private final Process guard;
  private final Map<String, Process> services = new HashMap<>();
  private boolean closed;

  /** The index of the node that answers queries. */
  private int contact;

  DemoCluster() throws IOException {
    files = new DemoFiles();
    guard = power("guard", "").redirectOutput(Redirect.DISCARD).start();
  }

  /** Creates and starts all nodes. The broker may be null. */
  synchronized DemoFiles.Access start(HostPort broker)
      throws IOException, CommandFailure, GeneralSecurityException {
    DemoFiles.Access access = files.populate(broker);
    for (String node : NODES) {
      boot(node);
    }
    return access;
  }

  /** Starts the nodes that were switched on since the last call. */
  synchronized void bootRequested() throws IOException {
    for (String node : NODES) {
      if (Files.deleteIfExists(files.file(node + "/power-on")) && !services.get(node).isAlive()) {
        boot(node);
      }
    }
  }

  private void boot(String node) throws IOException {
    ProcessBuilder service = power("boot", node);
    // The power switch finds the processes of a node by this variable.
    service.environment().put("HA_SBIN_DIR", files.file(node + "/data/tools").toString());
    services.put(
        node,
        service.redirectOutput(Redirect.appendTo(files.file(node + "/log").toFile())).start());
  }

  /** Prepares a call of the switch in its own session, which Ctrl-C does not reach. */
  private ProcessBuilder power(String action, String node) {
    return new ProcessBuilder("setsid", files.file("power").toString(), action, node)
        .redirectErrorStream(true);
  }

  /** Prepares a shell command line that begins with the arguments of a Rulemaker command. */
  ProcessBuilder command(String line) {
    ProcessBuilder command = new ProcessBuilder("sh", "-c", files.file("rulemaker") + " " + line);
    command.environment().put("HA_SBIN_DIR", files.file("client").toString());
    return command;
  }

  /** Queries a node. If it does not answer, the result is empty, and the next call asks another. */
  <T> Optional<T> ask(Function<Admin, T> query) {
    try (LiveConnection node =
        new SocketConnection(files.file(NODES.get(contact) + "/run/node.sock"))) {
      return Optional.of(query.apply(new Admin(node, Caller.local())));
    } catch (AdminException e) {
      contact = (contact + 1) % NODES.size();
      return Optional.empty();
    }
  }

  /** Fails with the end of a node's log if a service has exited, or the deadline has passed. */
  synchronized void requireStarting(long deadlineNs) throws IOException, CommandFailure {
    for (String node : NODES) {
      if (!closed && (!services.get(node).isAlive() || System.nanoTime() - deadlineNs > 0)) {
        List<String> log = Files.readAllLines(files.file(node + "/log"));
        String end =
            String.join("\n", log.subList(Math.max(0, log.size() - LOG_LINES), log.size()));
        throw new CommandFailure(
            ExitCodes.UNAVAILABLE,
            "The demo did not start. The log of " + node + " ends with:\n" + end);
      }
    }
  }

  synchronized boolean isOpen() {
    return !closed;
  }

  @Override
  public synchronized void close() {
    closed = true;
    try {
      guard.getOutputStream().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    guard.onExit().join();
  }
}
