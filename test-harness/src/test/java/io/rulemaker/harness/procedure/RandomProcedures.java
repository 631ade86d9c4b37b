package io.rulemaker.harness.procedure;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates a procedure from a seed. It consists of tasks, such as a maintenance window or a
 * reboot, of which two at a time are interleaved. A change to this class requires new recordings.
 */
final class RandomProcedures {
  private static final int MIN_STEPS = 6;
  private static final String ALL_NODES = String.join(" ", Procedure.NODES);

  /** A service, its top-level resource, and the node that it prefers. */
  private record Target(String service, String resource, String node) {}

  private static final List<Target> TARGETS =
      List.of(
          new Target("db", "db", "node3"),
          new Target("fs", "web", "node1"),
          new Target("app", "web", "node1"),
          new Target("store", "stores", "node1"));

  private final SplittableRandom random;

  /** Most tasks concern the same service, so that they interact. */
  private final Target focus;

  private RandomProcedures(long seed) {
    random = new SplittableRandom(seed);
    focus = pick(TARGETS);
  }

  /** Returns the lines of a procedure. */
  static List<String> generate(long seed) {
    RandomProcedures generator = new RandomProcedures(seed);
    List<String> lines = generator.configuration();
    int minLines = lines.size() + MIN_STEPS;
    while (lines.size() < minLines) {
      lines.addAll(generator.interleavedTasks());
    }
    return lines;
  }

  private List<String> configuration() {
    List<String> lines = new ArrayList<>();
    boolean promotable = focus.service().equals("store");
    lines.add(
        "configure primitive %1$s ocf:lab:Traced params service=%1$s meta migration-threshold=%2$s %3$s on-fail=%4$s"
            .formatted(
                focus.service(),
                oneOf("1", "2", "INFINITY"),
                promotable
                    ? "op monitor interval=2s op monitor interval=1s role=Promoted"
                    : "op monitor interval=1s",
                oneOf(
                    "restart",
                    "stop",
                    "standby",
                    "fence",
                    "ignore",
                    promotable ? "demote" : "restart")));
    lines.add(
        "configure property stonith-enabled=true no-quorum-policy="
            + oneOf("stop", "freeze", "demote", "ignore"));
    if (random.nextInt(3) == 0) {
      lines.add("configure order db-before-web Mandatory: db web");
    }
    if (random.nextInt(3) == 0) {
      lines.add("configure colocation web-with-store inf: web stores:Promoted");
      lines.add("configure order store-before-web Mandatory: stores:promote web:start");
    }
    return lines;
  }

  /** Returns an administrative task, during which a second task begins. */
  private List<String> interleavedTasks() {
    List<String> steps = withTarget(administration());
    if (random.nextInt(10) == 0) {
      steps.addAll(1, List.of("stop " + ALL_NODES, "start " + ALL_NODES));
      return steps;
    }
    List<String> second =
        withTarget(
            switch (random.nextInt(5)) {
              case 0, 1 -> nodeTask();
              case 2, 3 -> serviceFailure();
              default -> administration();
            });
    int overlap = random.nextBoolean() ? second.size() : 1 + random.nextInt(second.size());
    steps.addAll(1, second.subList(0, overlap));
    steps.addAll(second.subList(overlap, second.size()));
    return steps;
  }

  private List<String> withTarget(List<String> templates) {
    Target target = random.nextInt(4) == 0 ? pick(TARGETS) : focus;
    String node = random.nextInt(5) == 0 ? pick(Procedure.NODES) : target.node();
    String others = ALL_NODES.replaceFirst(node + " | " + node, "");
    List<String> steps = new ArrayList<>(templates);
    steps.replaceAll(
        step ->
            step.replace("SERVICE", target.service())
                .replace("RESOURCE", target.resource())
                .replace("NODE", node)
                .replace("OTHERS", others));
    return steps;
  }

  private List<String> administration() {
    return switch (random.nextInt(9)) {
      case 0 ->
          toggle(
              "true",
              "false",
              "pcs property set maintenance-mode=%s",
              "crm -F configure property maintenance-mode=%s",
              "crm_attribute -n maintenance-mode -v %s");
      case 1 ->
          toggle("unmanage", "manage", "pcs resource %s RESOURCE", "crm resource %s RESOURCE");
      case 2 ->
          toggle(
              "true",
              "false",
              "crm_attribute -N NODE -n maintenance -v %s",
              "crm_resource -r RESOURCE --meta -p maintenance -v %s");
      case 3 ->
          List.of(
              oneOf("pcs node standby NODE", "crm_standby -N NODE -v on"),
              oneOf("crm node online NODE", "crm_standby -N NODE -D"));
      case 4 ->
          List.of(
              oneOf("pcs resource ban RESOURCE NODE", "crm_resource --ban -r RESOURCE -N NODE"),
              oneOf("crm resource clear RESOURCE", "crm_resource --clear -r RESOURCE"));
      case 5 ->
          toggle("Stopped", "Started", "crm_resource -r RESOURCE --meta -p target-role -v %s");
      case 6 ->
          toggle(
              "a",
              "b",
              "crm resource param SERVICE set option %s",
              "crm_resource -r SERVICE -p option -v %s");
      case 7 ->
          toggle(
              "Other", "Traced", "cibadmin --modify -X '<primitive id=\"SERVICE\" type=\"%s\"/>'");
      default -> List.of(cleanup(), cleanup());
    };
  }

  private List<String> nodeTask() {
    return switch (random.nextInt(6)) {
      case 0 -> List.of("stop NODE", "start NODE");
      case 1 -> List.of("stop NODE", "power-off NODE", "start NODE");
      case 2 -> List.of("stop NODE", "wipe NODE", "start NODE");
      case 3 -> List.of("power-off NODE", "start NODE");
      case 4 -> List.of("stonith_admin --reboot NODE", "start NODE");
      default -> List.of("power-off OTHERS", "start OTHERS");
    };
  }

  private List<String> serviceFailure() {
    return switch (random.nextInt(4)) {
      case 0 -> List.of("kill SERVICE NODE", cleanup());
      case 1 -> List.of("break SERVICE NODE", cleanup());
      case 2 ->
          List.of(
              "fail SERVICE NODE start " + oneOf("1", "2", "5", "6"),
              "kill SERVICE NODE",
              "repair",
              cleanup());
      default -> List.of("fail SERVICE NODE stop 1", "break SERVICE NODE", "repair", "start NODE");
    };
  }

  private String cleanup() {
    return oneOf(
        "pcs resource cleanup RESOURCE",
        "crm resource refresh RESOURCE",
        "crm_resource --cleanup",
        "crm_resource --refresh",
        "crm_resource --refresh -r SERVICE -N NODE");
  }

  /** Returns one of the commands with the first value, and then with the second. */
  private List<String> toggle(String first, String second, String... commands) {
    String command = oneOf(commands);
    return List.of(command.formatted(first), command.formatted(second));
  }

  private String oneOf(String... choices) {
    return pick(List.of(choices));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
