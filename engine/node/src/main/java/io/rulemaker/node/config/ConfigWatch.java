package io.rulemaker.node.config;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.config.NodeConfig.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Detects that an operator has corrected or repeated the setup while the service waits to start.
 */
public final class ConfigWatch {
  private final Path file;
  private final NodeConfig config;

  /** A repeated setup may write the same node.yaml, but it always writes a new key. */
  private final long keyModifiedMs;

  public ConfigWatch(Path file, NodeConfig config) {
    this.file = file;
    this.config = config;
    this.keyModifiedMs = config.key().toFile().lastModified();
  }

  /**
   * Returns the obstacle of the host, or the reason why a changed setup is not usable yet.
   *
   * @throws CommandFailure if a changed setup is usable, so that systemd restarts the service
   */
  public Optional<String> obstacle(Supplier<Optional<String>> host) throws CommandFailure {
    NodeConfig now;
    try {
      now = NodeConfigReader.read(file);
    } catch (ConfigException e) {
      return Optional.of(e.getMessage());
    }
    if (now.equals(config) && now.key().toFile().lastModified() == keyModifiedMs) {
      return host.get();
    }
    if (Files.notExists(now.key())) {
      return Optional.of("the node key '" + now.key() + "' does not exist");
    }
    throw new CommandFailure(
        ExitCodes.TEMPORARY, "'" + file + "' or the node key has changed; restarting to apply it");
  }
}
