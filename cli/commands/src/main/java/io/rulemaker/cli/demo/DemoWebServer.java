package io.rulemaker.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** The service that the demo keeps available. It uses only the JDK, so that it starts quickly. */
public final class DemoWebServer {
  private static final int READ_TIMEOUT_MS = 5_000;
  private static final String HEADERS =
      "HTTP/1.0 200 OK\r\nContent-Type: text/html\r\nCache-Control: no-store\r\nServed-By: @NODE@\r\n\r\n";

  private DemoWebServer() {}

  /** Takes the node name and the port, and prints its PID once the port is open. */
  public static void main(String[] args) throws IOException {
    try (InputStream page = DemoWebServer.class.getResourceAsStream("page.html");
        ServerSocket server =
            new ServerSocket(Integer.parseInt(args[1]), 0, InetAddress.getLoopbackAddress())) {
      String response =
          (HEADERS + new String(page.readAllBytes(), UTF_8)).replace("@NODE@", args[0]);
      System.out.println(ProcessHandle.current().pid());
      Executor threads = Executors.newFixedThreadPool(8);
      while (true) {
        Socket client = server.accept();
        threads.execute(() -> respond(client, response));
      }
    }
  }

  private static void respond(Socket client, String response) {
    try (client) {
      client.setSoTimeout(READ_TIMEOUT_MS);
      BufferedReader request =
          new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      if (request.lines().anyMatch(String::isEmpty)) {
        client.getOutputStream().write(response.getBytes(UTF_8));
      }
    } catch (IOException | UncheckedIOException e) {
      // Browsers open connections that they never use.
    }
  }
}
