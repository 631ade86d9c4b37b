package io.rulemaker.cli.live;

import io.rulemaker.agents.AgentMetadataSource;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.MetadataException;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.engine.port.AgentId;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.fencing.GlueAgents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The agents of this machine, for authors of a configuration: OCF, LSB and fence agents. */
public final class InstalledAgents implements AutoCloseable {
  /** How long one agent may take to say what it is, in ms. */
  private static final long METADATA_MS = 5_000;

  private static final long KILL_GRACE_MS = 1_000;

  /** The classes of agents. */
  static final List<String> STANDARDS = List.of("lsb", "ocf", "service", "systemd", "stonith");

  private static final List<Path> UNITS =
      List.of(Path.of("/etc/systemd/system"), Path.of("/usr/lib/systemd/system"));

  private final AgentSettings settings;
  private final Path fenceFolder;
  private final ProcessRunner processes = new ProcessRunner(KILL_GRACE_MS, 1);
  private final AgentMetadataSource scripts;
  private final FenceAgents fenceAgents;

  /**
   * The agents in some places.
   *
   * @param fenceAgents folder of the fence agents
   */
  InstalledAgents(AgentSettings settings, Path fenceAgents) {
    this.settings = settings;
    this.fenceFolder = fenceAgents;
    this.scripts = AgentMetadataSource.ofScripts(settings, processes, METADATA_MS);
    this.fenceAgents = new FenceAgents(fenceAgents, processes);
  }

  /** The agents in the places that every distribution uses. */
  public static InstalledAgents standard() {
    return new InstalledAgents(AgentSettings.standard(), Path.of("/usr/sbin"));
  }

  /** Returns the providers of OCF agents on this machine. */
  List<String> providers() {
    return names(settings.ocfRoot().resolve("resource.d"), Files::isDirectory);
  }

  /**
   * The agents of a class.
   *
   * @param provider of OCF agents
   */
  List<String> list(String standard, String provider) {
    return switch (standard) {
      case "ocf" ->
          names(
              settings.ocfRoot().resolve("resource.d").resolve(provider), AgentSettings::isProgram);
      case "lsb" -> names(settings.initDirectory(), AgentSettings::isProgram);
      case "stonith" ->
          Stream.concat(
                  names(fenceFolder, AgentSettings::isProgram).stream()
                      .filter(name -> name.startsWith("fence_")),
                  GlueAgents.SCRIPT_DIRECTORIES.stream()
                      .flatMap(folder -> names(folder, AgentSettings::isProgram).stream())
                      .map(name -> GlueAgents.EXTERNAL + name)
                      .filter(fenceAgents::has))
              .distinct()
              .toList();
      default ->
          UNITS.stream()
              .flatMap(folder -> names(folder, Files::isRegularFile).stream())
              .filter(name -> name.endsWith(".service"))
              .map(name -> name.substring(0, name.length() - ".service".length()))
              .distinct()
              .toList();
    };
  }

  /** The names in a folder, sorted; none if there is no such folder. */
  private static List<String> names(Path folder, Predicate<Path> wanted) {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> wanted.test(file) && !file.getFileName().toString().startsWith("."))
          .map(file -> file.getFileName().toString())
          .sorted()
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Whether an agent is missing. Of units of systemd and the like only systemd knows: false. */
  public boolean lacks(AgentId agent) {
    return switch (agent.standard()) {
      case "ocf", "lsb" -> !settings.has(agent);
      case "stonith" -> !fenceAgents.has(agent.type());
      default -> false;
    };
  }

  /** Whether an agent says what parameters it takes. */
  boolean describes(AgentId agent) {
    return agent.standard().equals("ocf") || agent.standard().equals("stonith");
  }

  /**
   * What an agent says of itself; it is asked, which takes a moment.
   *
   * @throws MetadataException if it says nothing usable, or not in time; one line for the user
   */
  AgentMetadata metadata(AgentId agent) throws MetadataException {
    CompletableFuture<AgentMetadata> answer =
        agent.standard().equals("stonith") ? fenceAgents.metadata(agent.type()) : scripts.of(agent);
    try {
      return answer.get(METADATA_MS + KILL_GRACE_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new MetadataException(e.getCause().getMessage(), e);
    } catch (TimeoutException e) {
      throw new MetadataException("agent [" + agent + "] does not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MetadataException("interrupted", e);
    }
  }

  @Override
  public void close() {
    processes.close();
  }
}
