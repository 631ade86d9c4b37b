package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that forged heartbeats do not delay failure detection. Needs an idle machine. */
@Tag("long")
class DatagramFloodLabTest {
  private static final Duration LOSS_DETECTION = Duration.ofSeconds(7);

  /**
   * Copies the header of a heartbeat that this host sends to a member, and sends 1,000 forgeries a
   * second with eight invalid certificates each.
   */
  private static final String FLOOD =
      """
      import base64, os, re, socket, struct, sys, time
      tap = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(3))
      packet = b""
      while packet[9:10] != b"\\x11" or packet[16:20] != socket.inet_aton(sys.argv[1]):
          packet = tap.recv(2000)
      tap.close()
      pem = re.search("BEGIN CERTIFICATE-+(.*?)-+END", open("/etc/rulemaker/node.key").read(), re.S)
      valid = base64.b64decode(pem[1])
      key = valid.index(bytes.fromhex("03420004")) + 4
      out = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
      began = time.monotonic()
      for count in range(60_000):
          chain = b"".join(valid[:key] + os.urandom(64) + valid[key + 64:] for _ in range(8))
          header = packet[28:38] + bytes(17) + struct.pack("!H", len(chain))
          forged = header + chain + packet[57:65] + bytes(32)
          out.sendto(forged, (sys.argv[1], struct.unpack("!H", packet[22:24])[0]))
          if count == 2_000:
              open("/shared/flooding-" + sys.argv[1], "w").close()
          time.sleep(max(0, began + count / 1000 - time.monotonic()))
      """;

  @ParameterizedTest
  @ValueSource(strings = {"node2", "x2"})
  void detectsLossInTimeDuringFlood(String victim) throws LabException {
    List<LabHost> hosts = new ArrayList<>(LabPlan.numbered(2));
    hosts.addAll(LabPlan.executors(2, hosts));
    RulemakerStack stack = new RulemakerStack().lossDetection(LOSS_DETECTION);
    try (LiveCluster cluster = LiveCluster.start("flood", stack, hosts, "/usr/bin/python3")) {
      Lab lab = cluster.lab();
      cluster.settle();
      lab.write("x1", "/tmp/flood.py", "644", FLOOD);
      lab.script("x1", "setsid /usr/bin/python3 /tmp/flood.py 10.77.0.1 > /dev/null 2>&1 &");
      cluster.await("the flood begins", () -> succeeds(lab, "test -e /shared/flooding-10.77.0.1"));
      String lost =
          "grep 'connected nodes' /var/log/rulemaker/service.log | tail -n 1 | grep -v " + victim;

      lab.powerOff(victim);
      long offNs = System.nanoTime();
      lab.script("node1", "until " + lost + "; do sleep 0.05; done");

      Duration took = Duration.ofNanos(System.nanoTime() - offNs);
      System.out.println("Detected the loss of " + victim + " after " + took.toMillis() + " ms");
      assertTrue(took.compareTo(LOSS_DETECTION.plusSeconds(1)) <= 0, took::toString);
    }
  }

  private static boolean succeeds(Lab lab, String script) throws LabException {
    return lab.attempt("node1", "sh", "-c", script).exitCode() == 0;
  }
}
