package io.rulemaker.transport.kafka;

import io.rulemaker.fixtures.LocalBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The broker shared by all tests of this run, because startup is slow. Each test uses its own
 * cluster name.
 */
public final class SharedBroker {
  private static LocalBroker broker;

  private SharedBroker() {}

  /** Returns the running broker. */
  public static synchronized LocalBroker get() throws IOException, InterruptedException {
    if (broker == null) {
      Path dir = Files.createTempDirectory("broker");
      broker = new LocalBroker(dir, System.getProperty("java.class.path"));
      Runtime.getRuntime().addShutdownHook(new Thread(() -> end(broker, dir)));
    }
    return broker;
  }

  static void end(LocalBroker broker, Path dir) {
    broker.close();
    List<Path> all;
    try (Stream<Path> below = Files.walk(dir)) {
      all = below.sorted(Comparator.reverseOrder()).toList();
      for (Path each : all) {
        Files.delete(each);
      }
    } catch (IOException e) {
      System.err.println("cannot remove '" + dir + "': " + e);
    }
  }
}
