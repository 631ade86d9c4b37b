package io.rulemaker.cli.node;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.NodeService;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.node.config.NodeRole;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the node service. */
@Command(
    name = "run",
    mixinStandardHelpOptions = true,
    description = {
      "Run the node service, which joins this host to its cluster. Logs to standard"
          + " error. On SIGTERM, the node hands over its resources, leaves the cluster and"
          + " exits with status 0."
    },
    exitCodeList = {
      "0:the node shut down gracefully",
      "1:the node had to leave the cluster immediately",
      "65:all stored copies of the configuration are corrupt",
      "69:an address, the key, or the socket cannot be used",
      "70:internal error",
      "78:node.yaml or a policy is invalid"
    })
public final class NodeRunCommand implements Callable<Integer> {

  /** The system property from which the logging configuration reads the log level. */
  private static final String LOG_LEVEL = "rulemaker.log";

  @Option(
      names = "--config",
      paramLabel = "FILE",
      defaultValue = "/etc/rulemaker/node.yaml",
      description = "Configuration file of this node (default: ${DEFAULT-VALUE}).")
  private Path file;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description = "Refuse to start unless node.yaml specifies this role: member or executor.")
  private String role;

  @Override
  public Integer call() throws CommandFailure {
    NodeConfig config = NodeConfigReader.read(file);
    String written = config.role().isExecutor() ? NodeRole.EXECUTOR_NAME : NodeRole.MEMBER_NAME;
    if (role != null && !role.equals(written)) {
      throw new CommandFailure(
          ExitCodes.BAD_CONFIGURATION,
          file + ": [role] is [" + written + "], but --role specifies [" + role + "]");
    }
    System.setProperty(LOG_LEVEL, config.logLevel()); // must be set before the first line is logged
    NodeService service = new NodeService(config, file);
    Thread leaving =
        new Thread(
            () -> {
              service.leave();
              // Exit with the service's exit code instead of the signal's.
              Runtime.getRuntime().halt(service.awaitShutdown());
            },
            "leaving");
    service.start();
    Runtime.getRuntime().addShutdownHook(leaving);
    int exitCode = service.awaitShutdown();
    try {
      Runtime.getRuntime().removeShutdownHook(leaving);
    } catch (IllegalStateException e) {
      return exitCode; // the shutdown hook is already running and will terminate the process
    }
    return exitCode;
  }
}
