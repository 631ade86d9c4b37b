package io.rulemaker.harness.generate;

import static io.rulemaker.harness.generate.CibBuilder.add;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.RandomCluster.ResourceReference;
import java.util.ArrayList;
import java.util.List;

/** Generates random bundles; {@link RandomHistory} generates their operation history. */
final class RandomBundles {
  /**
   * A generated bundle.
   *
   * @param technology docker or podman
   * @param addresses whether each replica has an IP address, starting at 192.168.n.131
   * @param inner the ID of the resource inside the bundle; null if there is none
   */
  record Bundle(
      String id,
      String technology,
      int replicas,
      int number,
      boolean addresses,
      String inner,
      boolean promotable) {
    String container(int replica) {
      return id + "-" + technology + "-" + replica;
    }

    String node(int replica) {
      return id + "-" + replica;
    }

    String address(int replica) {
      return id + "-ip-192.168." + number + "." + (131 + replica);
    }
  }

  private final RandomCluster draft;
  final List<Bundle> bundles = new ArrayList<>();

  RandomBundles(RandomCluster draft) {
    this.draft = draft;
  }

  void addBundle(int number) {
    CibBuilder cib = draft.cib;
    String id = "bun" + number;
    boolean promotable = draft.percent(35);
    boolean inner = promotable || draft.percent(80);
    boolean addresses = draft.percent(70);
    int replicas = 1 + draft.upTo(3);
    String technology = draft.pick("docker", "podman");
    Element bundle = add(cib.resources, "bundle", "id", id);
    Element container = add(bundle, technology, "image", "pcmk:http", "replicas", "" + replicas);
    if (promotable) {
      container.set("promoted-max", "1");
    }
    Element network = add(bundle, "network");
    if (addresses) {
      network.set("ip-range-start", "192.168." + number + ".131");
      network.set("host-netmask", "24");
    } else {
      network.set("control-port", "3121");
    }
    if (draft.percent(40)) {
      Element storage = add(bundle, "storage");
      add(storage, "storage-mapping", "id", cib.id("map"), "source-dir", "/srv")
          .set("target-dir", "/var/www");
    }
    String type = promotable ? "Stateful" : "Dummy";
    if (inner) {
      Element primitive =
          CibBuilder.primitive(bundle, id + "p", RandomCluster.provider(type), type);
      cib.operation(primitive, "monitor", "10s");
    }
    if (draft.percent(15)) {
      cib.meta(bundle, "target-role", draft.pick("Stopped", "Started"));
    }
    if (draft.percent(6)) {
      cib.meta(bundle, "is-managed", "false");
    }
    draft.named.add(new ResourceReference(id, id, true, promotable));
    bundles.add(
        new Bundle(
            id, technology, replicas, number, addresses, inner ? id + "p" : null, promotable));
  }
}
