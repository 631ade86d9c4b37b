package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the cluster link with all members in one process. */
class InProcessLinkTest {
  private final InProcessNetwork network = new InProcessNetwork();
  private final List<Member> members = new ArrayList<>();

  /**
   * A member that records received views and messages as text, and the threads that delivered them.
   */
  private final class Member implements ClusterLink.Listener {
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final Set<Thread> threads = new HashSet<>();
    private final ClusterLink link;

    Member(String name) throws LinkException {
      link = new CamelClusterLink(name, network.channel(name));
      members.add(this);
      link.open(this);
    }

    @Override
    public void viewed(ClusterView view) {
      threads.add(Thread.currentThread());
      received.add("view " + view.members());
    }

    @Override
    public void received(String sender, Message message) {
      threads.add(Thread.currentThread());
      received.add(sender + " " + ((Effect.Note) message).text());
    }

    void assertReceives(String... expected) throws InterruptedException {
      for (String next : expected) {
        String got = received.poll(10, TimeUnit.SECONDS);
        assertNotNull(got, () -> "timed out waiting for " + next);
        assertEquals(next, got);
      }
    }
  }

  @AfterEach
  void tearDown() {
    members.forEach(member -> member.link.close());
  }

  private static Message note(String text) {
    return new Effect.Note(text);
  }

  @Test
  void singleMemberReceivesOwnViewAndMessages() throws Exception {
    Member a = new Member("a");
    a.link.send("a", note("to me"));
    a.link.broadcast(note("to all"));
    a.assertReceives("view [a]", "a to me", "a to all");
  }

  @Test
  void listsMembersInJoinOrderAndDeliversMessages() throws Exception {
    Member a = new Member("a");
    Member b = new Member("b");
    b.link.send("a", note("one"));
    b.link.broadcast(note("two"));
    b.link.send("nobody", note("lost"));
    b.link.send("a", note("three"));
    a.assertReceives("view [a]", "view [a, b]", "b one", "b two", "b three");
    b.assertReceives("view [a, b]", "b two");
    a.link.close();
    b.assertReceives("view [b]");
  }

  @Test
  void callsListenerOnSingleThread() throws Exception {
    Member a = new Member("a");
    Member b = new Member("b");
    for (int i = 0; i < 1_000; i++) {
      b.link.broadcast(note("b" + i));
      a.link.broadcast(note("a" + i));
    }
    b.assertReceives("view [a, b]");
    for (int i = 0; i < 1_000; i++) {
      b.assertReceives("b b" + i, "a a" + i);
    }
    assertEquals(1, b.threads.size());
  }

  @Test
  void rejectsDuplicateMemberName() throws Exception {
    new Member("a");
    LinkException refused = assertThrows(LinkException.class, () -> new Member("a"));
    assertEquals("member 'a' already exists", refused.getMessage());
  }
}
