package io.rulemaker.rules.compiler;

import static io.rulemaker.rules.FactBuilder.fact;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.event.NodeJoined;
import io.rulemaker.rules.event.NodeLost;
import io.rulemaker.rules.event.OperationFailed;
import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.ClusterOption;
import io.rulemaker.rules.fact.DecisionTime;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.NodeAttribute;
import io.rulemaker.rules.fact.NodeKind;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.place.NodeBan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Small policies with their expected results, and the cluster that they run on.
 *
 * <p>In a file of examples, each one begins with {@code ==== name => result}. It consists of rules,
 * in which {@code ban( node, text );} inserts a ban, or only of conditions that bind the node
 * {@code $n}. The result lists the bans as {@code node} or {@code node=text}.
 */
final class Examples {
  static final String HEAD =
      "package site; import io.rulemaker.rules.fact.*; import io.rulemaker.rules.place.*;"
          + " import io.rulemaker.rules.event.*;\n";

  static final long NOW_MS = Instant.parse("2026-06-01T12:00:00Z").toEpochMilli();

  record Example(String name, String expected, String drl) {
    @Override
    public String toString() {
      return name;
    }
  }

  private Examples() {}

  static List<Example> read(String file) throws IOException {
    String text = Files.readString(Path.of("src/test/resources/io/rulemaker/rules/compiler", file));
    return Arrays.stream(text.split("(?m)^==== "))
        .skip(1)
        .map(block -> block.split(" => |\n", 3))
        .map(parts -> new Example(parts[0], parts[1], policy(parts[2])))
        .toList();
  }

  /** Expands the abbreviations of an example. Its first line becomes line 2. */
  static String policy(String example) {
    String rules =
        example.contains("rule \"")
            ? example
            : "rule \"r\" when " + example + "\nthen ban( $n, \"\" ); end";
    return HEAD + rules.replaceAll("ban\\((.*?)\\);", "insertLogical( new NodeBan( \"a\",$1) );");
  }

  static List<Object> cluster() {
    List<Object> facts = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      facts.add(
          fact(ClusterNode.class, "n" + i, NodeKind.CLUSTER)
              .set(ClusterNode::available, i != 3)
              .with(ClusterNode::online));
      facts.add(new NodeAttribute("n" + i, "free", i == 2 ? "7.5G" : "" + 10 * i));
    }
    facts.addAll(
        List.of(
            new DecisionTime(NOW_MS / 1000, 12, 0, 1, 2026, 1, 5, "2026-01-05"),
            new ClusterOption("limit", "9"),
            fact(Running.class, "a", "n1", ResourceRole.STARTED, List.of()).build(),
            new FailCount("a", "n1", 2, false),
            new FailCount("b", "n1", 3, false),
            new FailCount("a", "n2", 1, false),
            new NodeLost("n3", NOW_MS - 600_000),
            new NodeLost("n2", NOW_MS - 90_000),
            new NodeJoined("n2", NOW_MS - 30_000)));
    for (int i = 3; i > 0; i--) {
      facts.add(new OperationFailed("a", "n2", "monitor", 7, false, "", NOW_MS - i * 1000L, false));
    }
    return facts;
  }

  /** Compiles policies as the files 1.drl, 2.drl and so on. */
  static PolicySet compile(String... drl) throws PolicyException {
    List<PolicySource> sources = new ArrayList<>();
    for (String text : drl) {
      sources.add(new PolicySource((sources.size() + 1) + ".drl", text));
    }
    return PolicySet.builtIn().with(UserPolicies.compile(sources));
  }

  /** Returns the result of policies on the cluster. */
  static String result(String... drl) throws PolicyException {
    return format(compile(drl).deriveUser(cluster()).of(NodeBan.class));
  }

  static String format(Collection<?> facts) {
    return facts.stream()
        .filter(NodeBan.class::isInstance)
        .map(NodeBan.class::cast)
        .map(ban -> ban.node() + (ban.source().isEmpty() ? "" : "=" + ban.source()))
        .sorted()
        .collect(Collectors.joining(" "));
  }
}
