package io.rulemaker.harness.lab.trial;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Polls a web page from the client of a lab and records the responses. */
public final class WebMonitor implements AutoCloseable {
  /**
   * A request timeout that is long enough for a busy machine but shorter than TCP's one-second
   * retransmission timeout, so that even a brief loss of the address fails requests.
   */
  public static final int LONG_REQUEST_TIMEOUT_MS = 900;

  private static final int SHORT_REQUEST_TIMEOUT_MS = 200;

  private final Process process;
  private final Thread reader;
  private final List<Answer> answers = new ArrayList<>();

  /**
   * The result of one request.
   *
   * @param askedAt when the request was sent, in ms since the epoch
   * @param endedAt when it completed or failed, in ms since the epoch
   * @param page the response body; empty if the request failed or timed out
   */
  public record Answer(long askedAt, long endedAt, Optional<String> page) {}

  /**
   * A period without service.
   *
   * @param from when the last successful request before it completed, in ms since the epoch
   * @param to when the first successful request after it completed, in ms since the epoch
   * @param page the response body of the latter request
   */
  public record Outage(long from, long to, String page) {
    public long milliseconds() {
      return to - from;
    }
  }

  /** Starts sending a request every {@code intervalMs}, with the default timeout. */
  public WebMonitor(Lab lab, String address, int intervalMs) throws LabException {
    this(lab, address, intervalMs, SHORT_REQUEST_TIMEOUT_MS);
  }

  /**
   * Starts sending a request every {@code intervalMs}, with the given timeout.
   *
   * @param limitMs the request timeout
   */
  public WebMonitor(Lab lab, String address, int intervalMs, int limitMs) throws LabException {
    try {
      String code =
          Path.of(HttpProbe.class.getProtectionDomain().getCodeSource().getLocation().toURI())
              .toString();
      List<String> command =
          List.of(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx64m",
              "-XX:TieredStopAtLevel=1",
              "-XX:+UseSerialGC",
              "-cp",
              code,
              HttpProbe.class.getName(),
              address,
              "80",
              String.valueOf(intervalMs),
              String.valueOf(limitMs));
      process = new ProcessBuilder(lab.inside(Lab.CLIENT, command)).start();
    } catch (IOException | java.net.URISyntaxException e) {
      throw new LabException("cannot start the web client: " + e.getMessage(), e);
    }
    reader = DaemonThread.begin(this::read, "web-watch");
  }

  private void read() {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String[] words = line.split(" ", 3);
        Optional<String> page =
            words[2].equals("-") ? Optional.empty() : Optional.of(words[2].strip());
        synchronized (answers) {
          answers.add(new Answer(Long.parseLong(words[0]), Long.parseLong(words[1]), page));
        }
      }
    } catch (IOException e) {
      // The probe process was terminated; keep the results received so far.
      return;
    }
  }

  /**
   * Returns the most recent page among the requests sent after the given time; empty if none
   * succeeded.
   */
  public Optional<String> pageSince(long askedAfter) {
    synchronized (answers) {
      return answers.stream()
          .filter(answer -> answer.askedAt() > askedAfter)
          .map(Answer::page)
          .flatMap(Optional::stream)
          .reduce((first, second) -> second);
    }
  }

  /**
   * Returns the longest outage that ended after the given time; empty if no two successful requests
   * delimit one.
   */
  public Optional<Outage> longestOutage(long since) {
    List<Answer> good;
    synchronized (answers) {
      good =
          answers.stream()
              .filter(answer -> answer.page().isPresent())
              .sorted(Comparator.comparingLong(Answer::endedAt))
              .toList();
    }
    Outage longest = null;
    for (int i = 1; i < good.size(); i++) {
      Answer before = good.get(i - 1);
      Answer after = good.get(i);
      if (after.endedAt() >= since
          && (longest == null || after.endedAt() - before.endedAt() > longest.milliseconds())) {
        longest = new Outage(before.endedAt(), after.endedAt(), after.page().orElseThrow());
      }
    }
    return Optional.ofNullable(longest);
  }

  /** Returns the number of finished requests that were sent since the given time. */
  public long asked(long since) {
    synchronized (answers) {
      return answers.stream().filter(answer -> answer.askedAt() >= since).count();
    }
  }

  /** Returns the number of failed requests that were sent since the given time. */
  public long lost(long since) {
    synchronized (answers) {
      return answers.stream()
          .filter(answer -> answer.askedAt() >= since && answer.page().isEmpty())
          .count();
    }
  }

  /** Returns the distinct pages received for requests sent since the given time. */
  public Set<String> pages(long since) {
    synchronized (answers) {
      return answers.stream()
          .filter(answer -> answer.askedAt() >= since)
          .flatMap(answer -> answer.page().stream())
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
