package io.rulemaker.transport.jgroups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.common.DaemonThread;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the session of executor x with member a, over unencrypted connections. */
@Timeout(120)
class ExecutorSessionsTest {
  private static final List<String> ADDRESSES = List.of("10.0.0.1:7800", "10.0.1.1:7800");

  private final End member = new End(/* isMember= */ true);
  private final End executor = new End(/* isMember= */ false);

  /** A node that records its views and frames. It detects failures only once it is started. */
  private static final class End implements ExecutorSession.Owner {
    final AtomicLong clockMs = new AtomicLong();
    final FailureDetector detector =
        new FailureDetector(
            1_000,
            miss -> {},
            () -> {},
            clockMs::get,
            task -> DaemonThread.begin(task, "callback"));
    final ExecutorSessions sessions;
    final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    End(boolean isMember) {
      sessions = new ExecutorSessions(this, detector, isMember);
    }

    /** Advances the detector's clock until it has lost the peer. */
    void awaitLoss() throws InterruptedException {
      String event;
      while ((event = events.poll(1, TimeUnit.MILLISECONDS)) == null) {
        clockMs.addAndGet(detector.check((node, destination, heartbeat) -> {}));
      }
      assertEquals("[]", event);
    }

    @Override
    public void receive(String sender, ByteBuffer frame) {
      events.add(sender + ": " + UTF_8.decode(frame));
    }

    @Override
    public void presenceChanged() {
      events.add(sessions.present().toString());
    }

    void expect(String... expected) throws InterruptedException {
      for (String event : expected) {
        assertEquals(event, events.take());
      }
    }
  }

  private record Connection(Socket client, Socket server) {
    static Connection open() throws IOException {
      try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        Socket client = new Socket(listener.getInetAddress(), listener.getLocalPort());
        return new Connection(client, listener.accept());
      }
    }

    void close() throws IOException {
      client.close();
      server.close();
    }
  }

  /** The garbage collector would close a socket that the test no longer refers to. */
  private final List<Connection> requests = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    executor.sessions.close();
    member.sessions.close();
    for (Connection connection : requests) {
      connection.close();
    }
  }

  private Connection connect(End from, int link) throws IOException {
    Connection connection = Connection.open();
    DaemonThread.begin(
        () -> {
          try {
            from.sessions.connect("a", link, connection.client(), ADDRESSES, ADDRESSES);
          } catch (IOException e) {
            return; // The test has closed the connection.
          }
        },
        "executor");
    member.sessions.accept("x", connection.server());
    return connection;
  }

  private Connection join() throws Exception {
    Connection connection = connect(executor, 0);
    member.expect("[x]");
    executor.expect("[a]");
    return connection;
  }

  /** Requests a session without the production code, and sends no heartbeats. */
  private DataOutputStream request(String addresses) throws IOException {
    Connection connection = Connection.open();
    requests.add(connection);
    DataOutputStream out = new DataOutputStream(connection.client().getOutputStream());
    out.writeByte(1);
    out.writeLong(7);
    out.writeBoolean(false);
    out.writeByte(0);
    out.writeUTF(addresses);
    member.sessions.accept("x", connection.server());
    return out;
  }

  private static void sendHeader(DataOutputStream out, int length) throws IOException {
    out.writeLong(0);
    out.writeLong(0);
    out.writeInt(length);
  }

  @Test
  void deliversFramesOnceAndInOrderWhileLinksBreak() throws Exception {
    Connection[] links = {join(), connect(executor, 1)};
    for (int round = 0; round < 5; round++) {
      sendBothWays(100 * round, 50);
      links[0].close();
      links[1].close();
      sendBothWays(100 * round + 50, 50);
      links[0] = connect(executor, 0);
      links[1] = connect(executor, 1);

      for (int i = 100 * round; i < 100 * (round + 1); i++) {
        executor.expect("a: action " + i);
        member.expect("x: report " + i);
      }
    }
  }

  private void sendBothWays(int first, int count) {
    for (int i = first; i < first + count; i++) {
      member.sessions.send("x", ("action " + i).getBytes(UTF_8));
      executor.sessions.send("a", ("report " + i).getBytes(UTF_8));
    }
  }

  @Test
  void reportsRestartAsLeaveAndJoin() throws Exception {
    join();

    connect(new End(/* isMember= */ false), 0);

    member.expect("[]", "[x]");
  }

  @Test
  void leavesAfterItsLastFrame() throws Exception {
    join();

    executor.sessions.send("a", "last".getBytes(UTF_8));
    executor.sessions.close();

    member.expect("x: last", "[]");
  }

  @Test
  void losesSilentExecutor() throws Exception {
    sendHeader(request("10.0.0.9:7800"), 0);
    member.expect("[x]");

    member.awaitLoss();
  }

  @Test
  void executorThatMissesMemberResumesWithoutBeingLost() throws Exception {
    Connection first = join();
    first.close();
    executor.awaitLoss();

    member.sessions.send("x", "action".getBytes(UTF_8));
    connect(executor, 0);

    executor.expect("[a]", "a: action");
    assertEquals(List.of(), List.copyOf(member.events));
  }

  @Test
  void executorLearnsThatMemberHasLostIt() throws Exception {
    Connection first = join();
    first.close();
    member.awaitLoss();

    connect(executor, 0);

    executor.expect("[]");
  }

  @Test
  void rejectsInvalidRequestsAndPackets() throws Exception {
    assertThrows(ProtocolException.class, () -> request("10.0.0.9:7800\nforged log line"));

    DataOutputStream out = request("10.0.0.9:7800");
    sendHeader(out, 0);
    sendHeader(out, Integer.MAX_VALUE);

    member.expect("[x]", "[]");
  }
}
