package io.rulemaker.transport.integration;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;

/**
 * Sends each message body as a syslog message (RFC 5424) over UDP (RFC 5426). Delivery is not
 * acknowledged.
 */
record SyslogSender(String host, int port) implements Processor {
  /** The syslog priority: facility "daemon", severity "notice". */
  private static final int PRIORITY = 3 * 8 + 5;

  /**
   * The maximum message length in bytes, which RFC 5426 recommends that receivers support. Longer
   * messages are truncated.
   */
  private static final int MAX_LENGTH = 2_048;

  @Override
  public void process(Exchange exchange) throws IOException {
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    String source = InetAddress.getLocalHost().getHostName();
    String body = exchange.getMessage().getBody(String.class);
    String line = "<%d>1 %s %s rulemaker - - - %s".formatted(PRIORITY, now, source, body);
    byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new IOException("unknown host " + host);
    }
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.send(new DatagramPacket(bytes, Math.min(bytes.length, MAX_LENGTH), address));
    }
  }
}
