package io.rulemaker.cli.live;

import io.rulemaker.cli.archive.Secrets;
import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.cli.integration.Integrations;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.integration.Integration;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.transport.integration.CamelComponentLoader;
import io.rulemaker.transport.integration.IntegrationLink;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Manages integrations: external systems that receive cluster events or send messages to the
 * cluster.
 */
@Command(
    name = "integration",
    description = {
      "Manage integrations with external systems. They receive failures, decisions"
          + " and incidents, or send messages that become node attributes."
    })
final class IntegrationCommand extends ClusterChangeCommand {

  @Command(
      name = "add",
      description = {
        "Add an integration, or replace the one with the same name.",
        "KIND and its parameters: webhook url= [user= password= | token=]; kafka"
            + " brokers= topic= [Kafka client settings, such as security.protocol=]; mqtt"
            + " server= topic= [user= password=]; mail server= from= to= [user= password=];"
            + " syslog server=.",
        "events= selects from failure, news, decision, incident (default: all)."
      })
  static int add(
      @Mixin ChangeSession session,
      @Option(
              names = "--receive",
              description =
                  "Receive messages instead of sending events: webhook (through the node's HTTPS"
                      + " server), kafka or mqtt. node=, name= and value= locate these fields in a"
                      + " message, such as /host.")
          boolean receive,
      @Parameters(index = "0", paramLabel = "NAME") String id,
      @Parameters(index = "1", paramLabel = "KIND") String kind,
      @Parameters(index = "2..*", arity = "0..*", paramLabel = "NAME=VALUE") List<String> pairs)
      throws CommandFailure {
    Map<String, String> parameters = NameValueArguments.parse(pairs == null ? List.of() : pairs);
    parameters.values().removeIf(value -> value == null);
    Integration integration =
        new Integration(
            id,
            Integration.Kind.of(kind)
                .orElseThrow(
                    () ->
                        new CommandFailure(
                            ExitCodes.USAGE,
                            "[%s] is no kind of integration; there are %s"
                                .formatted(kind, Integration.Kind.texts()))),
            receive,
            parameters);
    if (integration.problem().isPresent()) {
      throw new CommandFailure(ExitCodes.USAGE, integration.problem().get());
    }
    return session.change(
        (edit, state) -> {
          integration.putInto(edit.result());
          return "integration " + id + (receive ? " tells the cluster" : " is told of events");
        });
  }

  @Command(
      name = "list",
      description = "List the integrations and their problems, with secrets hidden.")
  static void list(@Mixin LiveSession session, @Mixin Output output) throws CommandFailure {
    Reply.State state = session.state();
    Map<String, String> problems = Integrations.problems(state.cib());
    List<Map<String, Object>> all = new ArrayList<>();
    for (Integration each : Integration.of(state.cib())) {
      Map<String, Object> entry = new LinkedHashMap<>();
      entry.put("id", each.id());
      entry.put("kind", each.kind().text());
      entry.put("receives", each.receives());
      entry.put("parameters", shown(each));
      entry.put("problem", problems.getOrDefault(each.id(), ""));
      all.add(entry);
    }
    output.show(
        session.console(),
        () -> all.forEach(entry -> session.line(line(entry))),
        () -> all,
        () -> {
          Element list = new Element("integrations");
          all.forEach(
              entry -> {
                Element one = list.add(new Element("integration"));
                entry.forEach((name, value) -> one.set(name, String.valueOf(value)));
              });
          return list;
        });
  }

  private static Map<String, String> shown(Integration integration) {
    Map<String, String> shown = new TreeMap<>();
    integration.parameters().forEach((name, value) -> shown.put(name, Secrets.shown(name, value)));
    return shown;
  }

  private static String line(Map<String, Object> entry) {
    String problem = entry.get("problem").toString();
    return entry.get("id")
        + ": "
        + entry.get("kind")
        + (Boolean.TRUE.equals(entry.get("receives")) ? ", receives " : " ")
        + entry.get("parameters")
        + (problem.isEmpty() ? "" : " FAILS: " + problem);
  }

  @Command(name = "remove", description = "Remove an integration.")
  static int remove(@Mixin ChangeSession session, @Parameters(paramLabel = "NAME") String id)
      throws CommandFailure {
    return session.change(
        (edit, state) -> {
          if (!Integration.remove(edit.result(), id)) {
            throw missing(id);
          }
          return "integration " + id + " was removed";
        });
  }

  private static CommandFailure missing(String id) {
    return new CommandFailure(
        ExitCodes.NO_SUCH_THING,
        "there is no integration [" + id + "]; 'rulemaker integration list' shows what there is");
  }

  @Command(
      name = "test",
      description = "Send a 'test' event from this machine and report the result.")
  static void test(@Mixin LiveSession session, @Parameters(paramLabel = "NAME") String id)
      throws CommandFailure {
    Integration integration =
        Integration.of(session.state().cib()).stream()
            .filter(each -> each.id().equals(id))
            .findFirst()
            .orElseThrow(() -> missing(id));
    if (integration.receives()) {
      throw new CommandFailure(
          ExitCodes.USAGE, "[" + id + "] tells the cluster: let the other system send something");
    }
    String json =
        "{\"id\":\"test\",\"kind\":\"test\",\"at\":\""
            + Instant.now()
            + "\",\"text\":\"a test of integration "
            + id
            + "\"}";
    try (IntegrationLink link = new IntegrationLink(integration, CamelComponentLoader.loader())) {
      link.open();
      link.send("a test of integration " + id, json);
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCodes.UNAVAILABLE, "integration [" + id + "] was not told: " + e.getMessage(), e);
    }
    session.line("integration " + id + " was told");
  }
}
