package io.rulemaker.harness.lab.cluster;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.fixtures.BrokerSettings;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs Kafka brokers with replicated topics on the lab's client, which all hosts can reach. Several
 * brokers use TLS, as in production.
 */
final class LabBrokers implements AutoCloseable {
  private static final int PORT = 9092;
  private static final String TRUST_STORE = "/etc/rulemaker/brokers.p12";
  private static final String STORE_PASSWORD = "only-for-tests";

  /** How long a restarted broker gets to catch up with the others, in ms. */
  private static final long CATCH_UP_MS = 10_000;

  /**
   * Gives a broker its own session (autogroup) with a large CPU share. Linux divides CPU time
   * between sessions first, and every agent has its own. A broker that shared one with the caller
   * would miss the members' timeouts on a busy machine; a real broker has its own host.
   */
  private static final List<String> PRIORITIZED =
      List.of("setsid", "sh", "-c", "echo -10 > /proc/self/autogroup; exec \"$@\"", "sh");

  /** Sets the variables in the file that is the first argument, and runs the other arguments. */
  private static final List<String> WITH_ENVIRONMENT =
      List.of("sh", "-c", "set -a; . \"$0\"; exec \"$@\"");

  private static final String ENVIRONMENT_FILE = "environment";

  private final Path directory;
  private final List<LocalBroker> brokers = new ArrayList<>();
  private int first;

  /** Starts {@code count} brokers from the Kafka server jars on the given class path. */
  LabBrokers(Lab lab, String classPath, int count)
      throws IOException, InterruptedException, LabException {
    directory = Files.createTempDirectory("rulemaker-brokers");
    int[] ports = IntStream.range(PORT, PORT + 2 * count).toArray();
    if (count > 1) {
      installCertificate(lab);
    }
    for (BrokerSettings plain : BrokerSettings.together(count, lab.plan().clientAddress(), ports)) {
      BrokerSettings each = count > 1 ? plain.withTls(keyStore(), STORE_PASSWORD) : plain;
      Path own = Files.createDirectory(directory.resolve(each.address()));
      List<String> prefix = new ArrayList<>(PRIORITIZED);
      prefix.addAll(WITH_ENVIRONMENT);
      prefix.add(Files.createFile(own.resolve(ENVIRONMENT_FILE)).toString());
      brokers.add(new LocalBroker(own, classPath, lab.inside(Lab.CLIENT, prefix), each));
    }
    for (LocalBroker broker : brokers) {
      broker.awaitStart();
    }
  }

  private Path keyStore() {
    return directory.resolve("brokers.p12");
  }

  /** Generates the brokers' key. The hosts use its key store as their trust store. */
  private void installCertificate(Lab lab) throws IOException, LabException {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    String script =
        "\"$0\" -genkeypair -keyalg EC -dname CN=brokers -ext san=ip:$1 -keystore \"$2\""
            + " -storepass $3";
    String address = lab.plan().clientAddress();
    lab.run(
        Lab.CLIENT, "sh", "-c", script, keytool, address, keyStore().toString(), STORE_PASSWORD);
    for (String host : lab.plan().hostNames()) {
      lab.write(host, TRUST_STORE, "600", Files.readAllBytes(keyStore()));
    }
  }

  /** Returns the {@code bus} entry of the hosts' {@code node.yaml}. */
  String busSetting() {
    String tls =
        ", properties: {security.protocol: SSL, ssl.truststore.type: PKCS12,"
            + (" ssl.truststore.location: " + TRUST_STORE)
            + (", ssl.truststore.password: " + STORE_PASSWORD + "}");
    return "bus: {kafka: {bootstrap: '%s', replication: %d%s}}\n"
        .formatted(
            brokers.stream().map(LocalBroker::address).collect(Collectors.joining(",")),
            brokers.size(),
            brokers.size() > 1 ? tls : "");
  }

  /** Suspends all brokers for a time in ms. */
  void pause(long ms) throws LabException {
    // Use a separate script, so that the brokers are resumed even if this JVM dies.
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "kill -STOP $@; sleep $0; kill -CONT $@"));
    command.add(Double.toString(ms / 1000.0));
    brokers.forEach(broker -> command.add(Long.toString(broker.process().pid())));
    if (LabIo.get("pause the brokers", () -> new ProcessBuilder(command).start().waitFor()) != 0) {
      throw new LabException("cannot pause the brokers, because one of them has exited");
    }
  }

  /** Replaces the storage of all brokers, which must not be running, with an empty one. */
  void wipe() throws LabException {
    for (LocalBroker broker : brokers) {
      Path data = directory.resolve(broker.address()).resolve("data");
      LabIo.run("remove " + data, () -> PrivateFiles.delete(data));
      LabIo.run("format a broker", broker::format);
    }
  }

  /**
   * Sets the wall clock of each broker ahead of the previous broker's, from its next start on.
   * Requires libfaketime.
   */
  void skewClocks(int stepSeconds) throws IOException {
    for (int i = 0; i < brokers.size(); i++) {
      Files.writeString(
          directory.resolve(brokers.get(i).address()).resolve(ENVIRONMENT_FILE),
          """
          LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketimeMT.so.1)
          FAKETIME=+%d DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
          """
              .formatted(i * stepSeconds));
    }
  }

  /** Returns the process IDs of the brokers. */
  List<Long> pids() {
    return brokers.stream().map(broker -> broker.process().pid()).toList();
  }

  /** Shuts down and starts one broker after the other. */
  void restartGracefully() throws LabException {
    for (LocalBroker broker : brokers) {
      broker.process().destroy();
      WebCluster.await("a broker has shut down", 60_000, () -> !broker.process().isAlive());
      restart();
      Lab.pause(CATCH_UP_MS);
    }
  }

  /**
   * Kills {@code count} brokers, rotating through them on successive calls. Killing the same broker
   * again would test little, because a restarted broker no longer leads any Kafka partition.
   */
  void kill(int count) {
    first++;
    for (int i = 0; i < count; i++) {
      brokers.get((first + i) % brokers.size()).close();
    }
  }

  /** Starts the brokers that are not running. */
  void restart() throws LabException {
    List<LocalBroker> killed =
        brokers.stream().filter(broker -> !broker.process().isAlive()).toList();
    for (LocalBroker broker : killed) {
      LabIo.run("start a broker", broker::begin);
    }
    for (LocalBroker broker : killed) {
      LabIo.run("start a broker", broker::awaitStart);
    }
  }

  @Override
  public void close() throws LabException {
    kill(brokers.size());
    LabIo.run("remove " + directory, () -> PrivateFiles.delete(directory));
  }
}
