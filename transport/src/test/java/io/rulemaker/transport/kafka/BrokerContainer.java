package io.rulemaker.transport.kafka;

import com.github.dockerjava.api.model.Bind;
import io.rulemaker.fixtures.BrokerCommands;
import io.rulemaker.fixtures.BrokerSettings;
import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.fixtures.PodmanService;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;

/**
 * A Kafka broker in a container on the host's network. It runs the Java runtime and the Kafka jars
 * of this JVM on a minimal Debian image, so it needs no image registry.
 */
public final class BrokerContainer extends GenericContainer<BrokerContainer> {
  private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));
  private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final BrokerSettings settings = BrokerSettings.alone();

  /** Prepares a broker that keeps its files in an empty directory. */
  public BrokerContainer(Path dir) throws IOException {
    super(PodmanService.BASE_IMAGE);
    BrokerCommands commands = new BrokerCommands(dir, copyJars(dir.resolve("lib")), settings);
    Path runtime = copyRuntime(dir.resolve("runtime"));
    // Unlike these binds, withFileSystemBind pulls an image to test whether mounts work.
    Bind[] binds = {Bind.parse(dir + ":" + dir), Bind.parse(runtime + ":" + JAVA_HOME + ":ro")};
    withCreateContainerCmdModifier(command -> command.getHostConfig().withBinds(binds));
    withNetworkMode("host");
    withCommand("sh", "-c", quote(commands.format()) + " && exec " + quote(commands.server()));
  }

  /** Waits until the broker listens. The built-in strategy supports only published ports. */
  @Override
  protected void waitUntilContainerStarted() {
    URI broker = URI.create("tcp://" + address());
    long deadline = System.nanoTime() + STARTUP_TIMEOUT.toNanos();
    while (true) {
      try {
        new Socket(broker.getHost(), broker.getPort()).close();
        return;
      } catch (IOException e) {
        if (!isRunning() || System.nanoTime() > deadline) {
          throw new ContainerLaunchException("the broker failed to start: " + getLogs(), e);
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
  }

  /** Copies the jars of the class path, and returns the class path of the copies. */
  private static String copyJars(Path target) throws IOException {
    Files.createDirectory(target);
    List<String> copies = new ArrayList<>();
    for (String entry : ChildJvm.testClassPath().split(File.pathSeparator)) {
      if (entry.endsWith(".jar")) {
        copies.add(Files.copy(Path.of(entry), target.resolve(copies.size() + ".jar")).toString());
      }
    }
    return String.join(File.pathSeparator, copies);
  }

  /** Copies the Java runtime. Debian's JDK cannot be mounted, because it links to files in /etc. */
  private static Path copyRuntime(Path target) throws IOException {
    for (String part : List.of("bin", "conf", "lib")) {
      try (Stream<Path> files = Files.walk(JAVA_HOME.resolve(part), FileVisitOption.FOLLOW_LINKS)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Path copy = target.resolve(JAVA_HOME.relativize(file));
          Files.createDirectories(copy.getParent());
          Files.copy(file, copy);
        }
      }
    }
    return target;
  }

  private static String quote(List<String> command) {
    return command.stream()
        .map(word -> "'" + word.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }

  /** Returns {@code host:port} for clients. */
  public String address() {
    return settings.address();
  }

  /** Freezes the broker. Its connections stay open, but it does not respond. */
  public void pause() {
    getDockerClient().pauseContainerCmd(getContainerId()).exec();
  }

  /** Resumes the broker after {@link #pause}. */
  public void unpause() {
    getDockerClient().unpauseContainerCmd(getContainerId()).exec();
  }
}
