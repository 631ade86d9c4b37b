package io.rulemaker.admin.agent;

import com.google.common.io.MoreFiles;
import io.rulemaker.agents.AgentMetadataSource;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.ProgramState;
import io.rulemaker.agents.TimeLimitedLookup;
import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.MetadataException;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.common.process.ConfinedProgram;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.fencing.GlueAgents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The OCF, LSB and fence agents installed on this machine, for use by configuration commands. */
public final class InstalledAgents implements AutoCloseable {

  private static final long METADATA_TIMEOUT_MS = 5_000;

  /** How much longer agents may take in confinement, which starts a JVM for each of them. */
  private static final int CONFINED_TIME_FACTOR = 4;

  private static final long KILL_GRACE_MS = 1_000;

  /** The supported agent classes. */
  public static final List<String> STANDARDS =
      List.of("lsb", "ocf", "service", "systemd", "stonith");

  private static final List<Path> UNITS =
      List.of(Path.of("/etc/systemd/system"), Path.of("/usr/lib/systemd/system"));

  private static final TimeLimitedLookup<Path, List<Path>> DIRECTORIES =
      new TimeLimitedLookup<>(Duration.ofMillis(METADATA_TIMEOUT_MS), MoreFiles::listFiles);

  private final AgentSettings settings;
  private final Path fenceAgentDirectory;
  private final ConfinedProgram confinement;
  private final long timeoutMs;
  private final ProcessRunner processes;
  private final AgentMetadataSource scripts;
  private final FenceAgents fenceAgents;
  private final HungFiles hungFiles = new HungFiles();

  InstalledAgents(AgentSettings settings, Path fenceAgentDirectory) {
    this(settings, fenceAgentDirectory, null);
  }

  private InstalledAgents(
      AgentSettings settings, Path fenceAgentDirectory, ConfinedProgram confinement) {
    this.confinement = confinement;
    this.timeoutMs = METADATA_TIMEOUT_MS * (confinement == null ? 1 : CONFINED_TIME_FACTOR);
    this.processes =
        new ProcessRunner(KILL_GRACE_MS, confinement == null ? List.of() : confinement.wrapper());
    this.settings = settings;
    this.fenceAgentDirectory = fenceAgentDirectory;
    this.scripts = AgentMetadataSource.forOcfAgents(settings, processes, timeoutMs);
    this.fenceAgents = new FenceAgents(fenceAgentDirectory, processes);
  }

  /** Creates an instance that searches the default agent directories. */
  public static InstalledAgents standard() {
    return new InstalledAgents(AgentSettings.standard(), AgentSettings.FENCE_AGENTS);
  }

  /** Like {@link #standard}, for agents that an untrusted file selects. They run in confinement. */
  public static InstalledAgents confined() {
    AgentSettings settings = AgentSettings.standard();
    try {
      return new InstalledAgents(
          settings,
          AgentSettings.FENCE_AGENTS,
          new ConfinedProgram(List.of(settings.ocfRoot(), AgentSettings.FENCE_AGENTS)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a temporary directory for agents", e);
    }
  }

  /** Returns how long one agent may take to print its metadata, in ms. */
  long timeoutMs() {
    return timeoutMs;
  }

  /** Returns the protections that confined agents have lacked on this host. */
  List<String> gaps() {
    return confinement == null ? List.of() : confinement.gaps();
  }

  /** Returns the providers of OCF agents on this machine. */
  public List<String> providers() {
    return names(
        settings.ocfRoot().resolve("resource.d"), provider -> !entries(provider).isEmpty());
  }

  /** Returns the providers on this machine that have an OCF agent of this type, sorted by name. */
  public static List<String> providersOf(String type) {
    AgentSettings settings = AgentSettings.standard();
    return names(settings.ocfRoot().resolve("resource.d"), provider -> !entries(provider).isEmpty())
        .stream()
        .filter(provider -> isInstalled(settings.script(new AgentId("ocf", provider, type))))
        .toList();
  }

  /** Returns the names of the agents of a class. The provider applies only to OCF agents. */
  public List<String> list(String standard, String provider) {
    return switch (standard) {
      case "ocf" ->
          names(
              settings.ocfRoot().resolve("resource.d").resolve(provider),
              ProgramState::mayBeInstalled);
      case "lsb" -> names(settings.initDirectory(), ProgramState::mayBeInstalled);
      case "stonith" ->
          Stream.concat(
                  names(fenceAgentDirectory, ProgramState::mayBeInstalled).stream()
                      .filter(name -> name.startsWith("fence_")),
                  GlueAgents.SCRIPT_DIRECTORIES.stream()
                      .flatMap(directory -> names(directory, ProgramState::mayBeInstalled).stream())
                      .map(name -> GlueAgents.EXTERNAL_PREFIX + name)
                      .filter(fenceAgents::has))
              .distinct()
              .toList();
      default ->
          UNITS.stream()
              .flatMap(directory -> names(directory, Files::isRegularFile).stream())
              .filter(name -> name.endsWith(".service"))
              .map(name -> name.substring(0, name.length() - ".service".length()))
              .distinct()
              .toList();
    };
  }

  private static boolean isInstalled(Path script) {
    return script != null && ProgramState.of(script) == ProgramState.INSTALLED;
  }

  private boolean hangs(AgentId agent) {
    Path file =
        agent.isFenceDevice() && FenceAgents.isName(agent.type())
            ? fenceAgentDirectory.resolve(agent.type())
            : settings.script(agent);
    return file != null && hungFiles.contains(file);
  }

  /** Returns the sorted names of the matching files; empty if the directory cannot be read. */
  private static List<String> names(Path directory, Predicate<Path> wanted) {
    return entries(directory).stream()
        .filter(file -> wanted.test(file) && !file.getFileName().toString().startsWith("."))
        .map(file -> file.getFileName().toString())
        .sorted()
        .toList();
  }

  private static List<Path> entries(Path directory) {
    try {
      return DIRECTORIES.find(directory);
    } catch (IOException e) {
      return List.of();
    }
  }

  /**
   * Returns true if an agent is known to be missing. Only OCF, LSB and fence agents are checked;
   * returns false for other classes, such as systemd.
   */
  public boolean lacks(AgentId agent) {
    return !hangs(agent)
        && switch (agent.standard()) {
          case "ocf", "lsb" -> !settings.has(agent);
          case "stonith" -> !fenceAgents.has(agent.type());
          default -> false;
        };
  }

  /** Like {@link #lacks}, but also looks for the unit file of a systemd service. */
  public boolean lacksAgentOrUnit(AgentId agent) {
    return switch (agent.standard()) {
      case "systemd" -> !UnitFiles.STANDARD.has(agent.type());
      case "service" ->
          !UnitFiles.STANDARD.has(agent.type()) && lacks(new AgentId("lsb", null, agent.type()));
      default -> lacks(agent);
    };
  }

  /** Returns true if a file is known to be missing, which it is not while its mount hangs. */
  public boolean lacksFile(Path file) {
    return !hungFiles.contains(file) && Files.notExists(file);
  }

  /** Returns whether the agent's class has metadata that declares parameters. */
  public boolean hasParameterMetadata(AgentId agent) {
    return agent.standard().equals("ocf") || agent.standard().equals("stonith");
  }

  /**
   * Runs an agent to fetch its metadata, blocking until it responds.
   *
   * @throws MetadataException if the agent times out or provides no usable metadata; the message is
   *     a single line for the user
   */
  public AgentMetadata metadata(AgentId agent) throws MetadataException {
    if (hangs(agent)) {
      throw new MetadataException("reading its file is blocked; check for a hung mount");
    }
    CompletableFuture<AgentMetadata> answer =
        agent.standard().equals("stonith") ? fenceAgents.metadata(agent.type()) : scripts.of(agent);
    try {
      return answer.get(timeoutMs + KILL_GRACE_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new MetadataException(e.getCause().getMessage(), e);
    } catch (TimeoutException e) {
      throw new MetadataException("agent '" + agent + "' timed out", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MetadataException("interrupted", e);
    }
  }

  @Override
  public void close() {
    processes.close();
    try {
      if (confinement != null) {
        confinement.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete the temporary directory of agents", e);
    }
  }
}
