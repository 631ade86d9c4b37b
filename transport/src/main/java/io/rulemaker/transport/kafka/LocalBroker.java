package io.rulemaker.transport.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs a Kafka broker as a separate process on this machine, from Kafka's server jars. For tests
 * and benchmarks only.
 */
public final class LocalBroker implements AutoCloseable {
  private static final long PATIENCE_MS = 120_000;
  private static final String CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";

  /**
   * A logback configuration that limits logging. Without it the broker would log every request,
   * which dominates the run time.
   */
  private static final String LOGGING =
      """
      <configuration>
        <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
          <encoder><pattern>%d %level %logger{0} %msg%n</pattern></encoder>
        </appender>
        <root level="WARN"><appender-ref ref="out"/></root>
      </configuration>
      """;

  private final List<String> inside;
  private final String classPath;
  private final String address;
  private final Path properties;
  private final Path logging;
  private final Path log;
  private Process process;

  /**
   * Formats a broker's storage and launches it; {@link #awaitStart} waits until it listens.
   *
   * @param dir an empty directory
   * @param classPath a class path that contains Kafka's server jars
   * @param inside a command prefix that runs the broker elsewhere, such as in a network namespace;
   *     may be empty
   * @param settings the broker's settings
   */
  public LocalBroker(Path dir, String classPath, List<String> inside, BrokerSettings settings)
      throws IOException, InterruptedException {
    this.inside = List.copyOf(inside);
    this.classPath = classPath;
    this.address = settings.address();
    log = dir.resolve("log");
    logging = Files.writeString(dir.resolve("logback.xml"), LOGGING);
    properties = dir.resolve("server.properties");
    List<String> lines = new ArrayList<>();
    settings.properties().forEach((name, value) -> lines.add(name + "=" + value));
    lines.add("log.dirs=" + dir.resolve("data"));
    Files.write(properties, lines);
    List<String> format =
        new ArrayList<>(List.of("kafka.tools.StorageTool", "format", "-t", CLUSTER_ID));
    format.addAll(List.of("-c", properties.toString()));
    format.addAll(settings.format());
    if (java(format).waitFor() != 0) {
      throw new IOException("cannot format the broker's storage: " + Files.readString(log));
    }
    begin();
  }

  /** Starts a single broker on free ports of this host. */
  public LocalBroker(Path dir, String classPath) throws IOException, InterruptedException {
    this(dir, classPath, List.of(), BrokerSettings.alone());
    awaitStart();
  }

  private Process java(List<String> words) throws IOException {
    List<String> command = new ArrayList<>(inside);
    command.addAll(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Dorg.apache.logging.log4j.simplelog.level=ERROR",
            "-Dlogback.configurationFile=" + logging,
            "-cp",
            classPath));
    command.addAll(words);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .start();
  }

  /** Starts the broker, and waits until it listens. */
  public void start() throws IOException, InterruptedException {
    begin();
    awaitStart();
  }

  /**
   * Starts the broker without waiting. In a multi-broker cluster, a broker listens only once a
   * majority is running.
   */
  public void begin() throws IOException {
    process = java(List.of("kafka.Kafka", properties.toString()));
  }

  /** Waits until the broker listens. */
  public void awaitStart() throws IOException, InterruptedException {
    long deadline = System.currentTimeMillis() + PATIENCE_MS;
    while (!isListening()) {
      if (!process.isAlive() || System.currentTimeMillis() > deadline) {
        process.destroyForcibly();
        throw new IOException("the broker failed to start: " + Files.readString(log));
      }
      Thread.sleep(100);
    }
  }

  /**
   * Returns whether the broker is listening. Probes from the broker's network namespace, which may
   * differ from this process's.
   */
  private boolean isListening() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(inside);
    command.addAll(List.of("bash", "-c", "exec 3<>/dev/tcp/" + address.replace(':', '/')));
    return new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor()
        == 0;
  }

  /** Returns the broker's process. */
  public ProcessHandle process() {
    return process.toHandle();
  }

  /** Returns {@code host:port} for clients. */
  public String address() {
    return address;
  }

  /** Kills the broker, as a power loss would. */
  @Override
  public void close() {
    process.destroyForcibly();
    try {
      process.waitFor(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
