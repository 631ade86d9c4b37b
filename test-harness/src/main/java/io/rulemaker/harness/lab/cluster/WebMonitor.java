package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Polls a web page from the client of a lab and records the responses. */
public final class WebMonitor implements AutoCloseable {
  /**
   * A request timeout that is long enough for a busy machine but shorter than TCP's one-second
   * retransmission timeout, so that even a brief loss of the address fails requests.
   */
  public static final int LONG_REQUEST_TIMEOUT_MS = 900;

  private static final int SHORT_REQUEST_TIMEOUT_MS = 200;

  private final Process process;

  private final Queue<Response> responses = new ConcurrentLinkedQueue<>();

  /**
   * The result of one request.
   *
   * @param sentAt when the request was sent, in ms since the epoch
   * @param endedAt when it completed or failed, in ms since the epoch
   * @param page the response body; empty if the request failed or timed out
   */
  private record Response(long sentAt, long endedAt, Optional<String> page) {}

  /**
   * A period without service.
   *
   * @param from when the last successful request before the outage completed, in ms since the epoch
   * @param to when the first successful request after the outage completed, in ms since the epoch
   * @param page the response body of the first successful request after the outage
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

  /** Starts sending a request every {@code intervalMs}. */
  public WebMonitor(Lab lab, String address, int intervalMs, int timeoutMs) throws LabException {
    URL code = HttpProbe.class.getProtectionDomain().getCodeSource().getLocation();
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx64m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-cp", Path.of(URI.create(code.toString())).toString()));
    command.addAll(List.of(HttpProbe.class.getName(), address, "" + intervalMs, "" + timeoutMs));
    ProcessBuilder probe = new ProcessBuilder(lab.inside(Lab.CLIENT, command));
    process = LabIo.get("start the web client", probe::start);
    LabIo.follow(process, this::read);
  }

  private void read(String line) {
    String[] words = line.split(" ", 3);
    Optional<String> page = words[2].equals("-") ? Optional.empty() : Optional.of(words[2].strip());
    responses.add(new Response(Long.parseLong(words[0]), Long.parseLong(words[1]), page));
  }

  private Stream<Response> responsesSince(long since) {
    return responses.stream().filter(response -> response.sentAt() >= since);
  }

  /** Returns the latest page received for a request sent after the given time, if there is one. */
  public Optional<String> pageSince(long sentAfter) {
    return responsesSince(sentAfter + 1)
        .flatMap(response -> response.page().stream())
        .reduce((first, second) -> second);
  }

  /** Waits until a request sent after the given time has received a page. */
  public void awaitPage(long sentAfter, long timeoutMs) throws LabException {
    WebCluster.await("the page is served", timeoutMs, () -> pageSince(sentAfter).isPresent());
  }

  /**
   * Returns the longest gap between consecutive successful responses, among the gaps that ended
   * after {@code since}. Returns empty if there is no such gap.
   */
  public Optional<Outage> longestOutage(long since) {
    List<Response> good =
        responses.stream()
            .filter(response -> response.page().isPresent())
            .sorted(Comparator.comparingLong(Response::endedAt))
            .toList();
    Outage longest = null;
    for (int i = 1; i < good.size(); i++) {
      Response before = good.get(i - 1);
      Response after = good.get(i);
      if (after.endedAt() >= since
          && (longest == null || after.endedAt() - before.endedAt() > longest.milliseconds())) {
        longest = new Outage(before.endedAt(), after.endedAt(), after.page().orElseThrow());
      }
    }
    return Optional.ofNullable(longest);
  }

  /** Returns the number of finished requests that were sent since the given time. */
  public long requestCount(long since) {
    return responsesSince(since).count();
  }

  /** Returns the number of failed requests that were sent since the given time. */
  public long failureCount(long since) {
    return responsesSince(since).filter(response -> response.page().isEmpty()).count();
  }

  /** Returns the distinct pages received for requests sent since the given time. */
  public Set<String> pages(long since) {
    return responsesSince(since)
        .flatMap(response -> response.page().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
