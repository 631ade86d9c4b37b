package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.fail;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.MemberChannel.Arrival;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/**
 * An in-process member that records its log lines and the events that it reports to its service.
 */
final class WatchedMember implements AutoCloseable {
  /**
   * The loss detection time. It is short because the tests spend most of their time waiting for it.
   */
  static final int DEFAULT_LOSS_DETECTION_MS = 1_000;

  private static final long TIMEOUT_MS = 60_000;
  private static final String PACKAGE = "io.rulemaker.transport.kafka";

  /** The Kafka client class that logs each rejected connection attempt. */
  private static final String REFUSED_CLIENT = "org.apache.kafka.clients.NetworkClient";

  private final Logger logger = (Logger) LoggerFactory.getLogger(PACKAGE);
  private final Logger library = (Logger) LoggerFactory.getLogger(REFUSED_CLIENT);
  private final Level before = logger.getLevel();
  private final List<String> output = new ArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          boolean ours = event.getLoggerName().startsWith(PACKAGE);
          addLine((ours ? "LOG " : "REFUSED ") + event.getFormattedMessage());
        }
      };
  private final KafkaChannel channel;

  WatchedMember(
      String node,
      String cluster,
      String brokers,
      Map<String, String> client,
      Path key,
      int replication)
      throws LinkException {
    this(
        new KafkaSettings(
            node, cluster, brokers, client, replication, key, DEFAULT_LOSS_DETECTION_MS, false));
  }

  /** Starts a member or an executor with the given settings. */
  WatchedMember(KafkaSettings settings) throws LinkException {
    logger.setLevel(Level.INFO);
    appender.start();
    for (Logger each : List.of(logger, library)) {
      each.setAdditive(false);
      each.addAppender(appender);
    }
    channel = new KafkaChannel(settings);
    try {
      channel.open(arrival -> addLine(text(arrival)));
    } catch (LinkException e) {
      detachAppender();
      throw e;
    }
  }

  private static String text(Arrival arrival) {
    if (arrival instanceof Arrival.View view) {
      return (view.view().cutOff() ? "ISOLATED " : "VIEW ") + view.view().members();
    }
    if (arrival instanceof Arrival.Links state) {
      return state.links().isEmpty() ? "CONNECTED" : "LINK " + state.links().get(0).obstacle();
    }
    return arrival instanceof Arrival.Outranked outranked
        ? "OUTRANKED " + outranked.why()
        : arrival instanceof Arrival.Bytes bytes
            ? "GOT " + new String(bytes.body(), java.nio.charset.StandardCharsets.UTF_8)
            : arrival.toString();
  }

  void addLine(String line) {
    synchronized (output) {
      output.add(line);
      output.notifyAll();
    }
  }

  KafkaChannel channel() {
    return channel;
  }

  /**
   * Takes the leadership with a long loss detection time. The leader's producer must connect, log
   * in and find its coordinator within that timeout, which a busy host cannot do in the default
   * one.
   */
  void lead() {
    channel.setLossDetection((int) TIMEOUT_MS);
    channel.lead(true);
  }

  /** Gives up the leadership and restores the short loss detection time. */
  void follow() {
    channel.lead(false);
    channel.setLossDetection(DEFAULT_LOSS_DETECTION_MS);
  }

  int mark() {
    synchronized (output) {
      return output.size();
    }
  }

  List<String> since(int mark) {
    synchronized (output) {
      return List.copyOf(output.subList(mark, output.size()));
    }
  }

  /** Waits for the first matching line after a mark and returns it. */
  String await(int mark, Predicate<String> condition, String what) throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT_MS * 1_000_000;
    synchronized (output) {
      for (int next = mark; ; next++) {
        while (next >= output.size()) {
          if (System.nanoTime() > deadline) {
            fail("Timed out waiting for " + what + "; output: " + output);
          }
          output.wait(1_000);
        }
        if (condition.test(output.get(next))) {
          return output.get(next);
        }
      }
    }
  }

  void awaitView(int mark) throws InterruptedException {
    await(mark, line -> line.startsWith("VIEW"), "a view");
  }

  /** Waits for the log line that reports a broker problem, and returns it without its prefix. */
  String awaitLinkError(int mark) throws InterruptedException {
    String prefix = "LOG Cannot connect to Kafka: ";
    // On a busy host, an attempt can time out before the broker has rejected it.
    Predicate<String> rejection =
        text -> text.startsWith(prefix + "brokers") && !text.contains("are not responding");
    String line = await(mark, rejection, "a broker error");
    return line.substring(prefix.length());
  }

  private void detachAppender() {
    for (Logger each : List.of(logger, library)) {
      each.detachAppender(appender);
      each.setAdditive(true);
    }
    logger.setLevel(before);
  }

  @Override
  public void close() {
    channel.close();
    detachAppender();
  }
}
