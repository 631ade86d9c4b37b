package io.rulemaker.harness.lab.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A client that polls a web page. It runs as a separate process in the client's network namespace.
 * A hanging request does not delay later requests.
 *
 * <p>Prints one line per request: the start and end times (ms since the epoch), and the page, or
 * {@code -} if the request failed or timed out.
 */
public final class HttpProbe {
  private HttpProbe() {}

  /** Polls until standard input is closed. Arguments: address, interval and timeout in ms. */
  public static void main(String[] arguments) throws IOException {
    InetSocketAddress server = new InetSocketAddress(arguments[0], 80);
    int interval = Integer.parseInt(arguments[1]);
    int limit = Integer.parseInt(arguments[2]);
    ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    ExecutorService requests = Executors.newCachedThreadPool();
    clock.scheduleAtFixedRate(
        () -> requests.execute(() -> request(server, limit)), 0, interval, TimeUnit.MILLISECONDS);
    System.in.readAllBytes();
    System.exit(0);
  }

  private static void request(InetSocketAddress server, int limitMs) {
    long start = System.currentTimeMillis();
    String page;
    try (Socket socket = new Socket()) {
      socket.connect(server, limitMs);
      socket.setSoTimeout(limitMs);
      socket
          .getOutputStream()
          .write("GET / HTTP/1.0\r\nHost: cluster\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      page = page(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      // Print "-" in place of the page to report the failed request.
      page = "-";
    }
    String line = start + " " + System.currentTimeMillis() + " " + page + "\n";
    synchronized (System.out) {
      System.out.print(line);
      System.out.flush();
    }
  }

  private static String page(String response) {
    int body = response.indexOf("\r\n\r\n");
    return response.startsWith("HTTP/1.1 200") && body >= 0
        ? response.substring(body).strip()
        : "-";
  }
}
