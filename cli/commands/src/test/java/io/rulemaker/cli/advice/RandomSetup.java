package io.rulemaker.cli.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates a small cluster in crmsh syntax, with a random kind of fencing and some obstacles. */
final class RandomSetup {
  private final SplittableRandom random;
  private final StringBuilder text = new StringBuilder();
  private final List<String> singles = new ArrayList<>();

  final List<String> nodes;

  /** The top-level resources, except for fence devices. */
  final List<String> resources = new ArrayList<>();

  RandomSetup(long seed) {
    random = new SplittableRandom(seed);
    nodes = List.of("n1", "n2", "n3").subList(0, percent(55) ? 2 : 3);
    for (String node : nodes) {
      String site = node.equals("n1") ? "a" : node.equals("n2") ? "b" : "c";
      line("node %s attributes site=%s%s", node, site, percent(8) ? " standby=on" : "");
    }
    addFencing();
    addResources();
    addConstraints();
  }

  String text() {
    return text.toString();
  }

  private void addFencing() {
    String all = "pcmk_host_list=" + String.join(",", nodes);
    switch (random.nextInt(12)) {
      case 0 -> line("primitive f stonith:fence_x params %s", all);
      case 1 ->
          line("primitive f stonith:fence_x params %s pcmk_delay_base=n1:%ss", all, pick("1", "9"));
      case 2 ->
          line("primitive f stonith:fence_x params %s\nproperty priority-fencing-delay=9s", all);
      case 3 -> line("primitive f stonith:fence_x params pcmk_host_list=n1,n3");
      case 4 -> line("primitive f stonith:fence_kdump params %s", all);
      case 5 ->
          line(
              "primitive f stonith:fence_scsi params %s%s",
              all, pick("", " meta provides=unfencing"));
      case 6 -> line("property stonith-watchdog-timeout=10s");
      case 7 -> {
        line("primitive f1 stonith:fence_x params pcmk_host_list=n1 %s", pick("", "delay=9"));
        line("primitive f2 stonith:fence_x params pcmk_host_list=n2,n3");
      }
      case 8 -> {
        line("primitive dump stonith:fence_kdump params %s", all);
        line("primitive f stonith:fence_x params %s %s", all, pick("", "pcmk_delay_max=15s"));
        line("fencing_topology dump f");
      }
      default -> line("primitive f stonith:fence_x params %s pcmk_delay_max=15s", all);
    }
    if (nodes.size() == 2 && percent(25)) {
      line("property witness=w:7820");
    }
  }

  private void addResources() {
    line("rsc_defaults resource-stickiness=%s", pick("0", "1", "100"));
    for (int i = 0, count = 1 + random.nextInt(2); i < count; i++) {
      singles.add(primitive("p" + i));
    }
    if (percent(35)) {
      line("group g %s %s", primitive("g1"), primitive("g2"));
      singles.add("g");
    }
    resources.addAll(singles);
    if (percent(20)) {
      line("clone c %s meta interleave=%s", primitive("c1"), pick("true", "false"));
      line("order after-c Mandatory: c %s", pick(singles));
      resources.add("c");
    }
    if (percent(25)) {
      line(
          "primitive m1 ocf:sim:Stateful op monitor interval=5s op monitor interval=4s role=Promoted");
      line("clone m m1 meta promotable=true");
      line("colocation with-m inf: p0 m:Promoted\norder after-m Mandatory: m:promote p0:start");
      resources.add("m");
    }
  }

  private String primitive(String id) {
    String onFail = percent(15) ? " on-fail=" + pick("stop", "fence", "standby", "block") : "";
    String meta =
        percent(40)
            ? " meta "
                + pick(
                    "migration-threshold=1",
                    "migration-threshold=2",
                    "priority=5",
                    "target-role=Stopped")
            : "";
    line(
        "primitive %s ocf:sim:Dummy op monitor interval=5s%s op stop timeout=5s%s",
        id, onFail, meta);
    return id;
  }

  private void addConstraints() {
    for (int i = 0; i < singles.size(); i++) {
      String id = singles.get(i);
      String node = pick(nodes);
      switch (random.nextInt(10)) {
        case 0 -> line("location likes-%s %s 200: %s", id, id, node);
        case 1 -> line("location avoids-%s %s -inf: %s", id, id, node);
        case 2 -> line("location cli-ban-%s-on-%s %s -inf: %s", id, node, id, node);
        case 3 -> line("location site-of-%s %s rule -inf: site %s a", id, id, pick("eq", "ne"));
        default -> {}
      }
      if (i > 0 && percent(40)) {
        line(
            "colocation with-%s %s: %s %s",
            id, pick("inf", "inf", "-inf", "20"), id, singles.get(i - 1));
      }
      if (i > 0 && percent(35)) {
        line("order before-%s Mandatory: %s %s", id, singles.get(i - 1), id);
      }
    }
  }

  private void line(String format, Object... arguments) {
    text.append(String.format(format, arguments)).append('\n');
  }

  private boolean percent(int chance) {
    return random.nextInt(100) < chance;
  }

  private String pick(String... choices) {
    return pick(List.of(choices));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
