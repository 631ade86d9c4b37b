package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how the leader applies changes that are based on an outdated version. */
class ConcurrentChangesTest {
  private final ScriptedCluster cluster = AccessTest.cluster();
  private final ScriptedCluster.Machine client = cluster.machine("b");
  private final Element read = client.state().cib();

  private Command.ChangeConfiguration setMeta(Element base, String name) {
    Element edited = base.copy();
    edited
        .childrenOf("resources")
        .get(0)
        .getOrCreateChild("meta_attributes", "db-meta")
        .addPair("db-" + name, name, "1");
    return Command.ChangeConfiguration.of(read, edited, name, "test", 0).basedOn(base);
  }

  private Command.ChangeConfiguration setMeta(String name) {
    return setMeta(read.child("configuration"), name);
  }

  private List<Reply> askAtOnce(List<? extends Command> commands) {
    List<Long> requests = commands.stream().map(client::ask).toList();
    cluster.until(() -> requests.stream().allMatch(request -> client.reply(request) != null));
    cluster.settle();
    return requests.stream().map(client::reply).toList();
  }

  private String stored() {
    return ScriptedCluster.text(cluster.machine("c").disk().cib());
  }

  @Test
  void appliesAllIndependentChanges() {
    List<String> names = IntStream.range(10, 30).mapToObj(i -> "option" + i).toList();
    askAtOnce(names.stream().map(this::setMeta).toList())
        .forEach(reply -> assertInstanceOf(Reply.Done.class, reply));
    names.forEach(name -> assertTrue(stored().contains("db-" + name), name));
  }

  @Test
  void refusesASecondChangeOfTheSameValue() {
    List<Reply> replies = askAtOnce(List.of(setMeta("counter"), setMeta("counter")));
    assertEquals(1, replies.stream().filter(reply -> reply.isRefused(Reply.Kind.CONFLICT)).count());
  }

  @Test
  void keepsWhatAclsHideAndStillChecksThem() {
    askAtOnce(List.of(setMeta("first")));
    Element visible = read.child("configuration").copy();
    visible.findAll(element -> "secret".equals(element.id())).forEach(Element::detach);
    List<Reply> replies =
        askAtOnce(
            List.of(
                new Command.OnBehalfOf("webmaster", List.of(), setMeta(visible, "allowed")),
                new Command.OnBehalfOf("reader", List.of(), setMeta("denied"))));
    assertInstanceOf(Reply.Done.class, replies.get(0));
    assertTrue(replies.get(1).isRefused(Reply.Kind.DENIED), replies.toString());
    for (String kept : List.of("sesame", "db-first", "db-allowed")) {
      assertTrue(stored().contains(kept), kept);
    }
  }
}
