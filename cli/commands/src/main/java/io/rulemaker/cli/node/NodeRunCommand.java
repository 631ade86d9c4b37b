package io.rulemaker.cli.node;

import io.rulemaker.agents.SystemdSettings;
import io.rulemaker.agents.process.AgentIsolation;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.process.ConfinedPolicyCompiler;
import io.rulemaker.node.NodeService;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.host.MemoryLock;
import io.rulemaker.node.runtime.UncaughtFailures;
import io.rulemaker.node.tools.HostedCommands;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs the node service. */
@Command(
    name = "run",
    description =
        "Run the node service, which joins this host to its cluster. Logs to standard error. On"
            + " SIGTERM, the node hands over its resources, leaves the cluster and exits with"
            + " status 0.",
    exitCodeList = {
      "0:the node shut down gracefully",
      "1:the node left the cluster without a graceful shutdown; see the log",
      "65:the stored configuration is corrupt in all copies, or a file has an unknown format",
      "69:the node was fenced, or may have been, and must be rebooted",
      "70:internal error",
      "75:an address, the local socket, the watchdog or a runtime file is unavailable",
      "78:node.yaml, the keys or a policy is invalid"
    })
public final class NodeRunCommand implements Callable<Integer> {

  /** The system property from which the logging configuration reads the log level. */
  private static final String LOG_LEVEL = "rulemaker.log";

  @Mixin private NodeConfigOption nodeConfig;

  private static void halt(int exitCode) {
    ServiceLog.flush();
    Runtime.getRuntime().halt(exitCode);
  }

  @Override
  public Integer call() throws CommandFailure {
    NodeConfig config = nodeConfig.read();
    System.setProperty(LOG_LEVEL, config.logLevel()); // Set the level before anything is logged.
    ServiceLog.install();
    Thread.setDefaultUncaughtExceptionHandler(new UncaughtFailures(NodeRunCommand::halt));
    AgentIsolation.install(SystemdSettings.standard().scopeCommand());
    ConfinedPolicyCompiler.install(LoggerFactory.getLogger(ConfinedPolicyCompiler.class)::warn);
    HostedCommands commands = ServiceLoader.load(HostedCommands.class).findFirst().orElseThrow();
    NodeService service = new NodeService(config, nodeConfig.file, commands);
    Thread hook =
        new Thread(
            () -> {
              service.leave();
              // Exit with the service's exit code instead of the signal's.
              halt(service.awaitShutdown());
            },
            "node-shutdown");
    MemoryLock.lock();
    service.start();
    Runtime.getRuntime().addShutdownHook(hook);
    int exitCode = service.awaitShutdown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      return exitCode; // The shutdown hook is already running and will terminate the process.
    }
    return exitCode;
  }
}
