package io.rulemaker.harness.lab.cluster;

import io.rulemaker.common.DurableFile;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Hosts that run the package under systemd, with the scripts in {@code resources/hosts}. */
record PackagedHosts(Lab lab) implements AutoCloseable {
  static final String FIRST = "node1";
  private static final long LIMIT_MS = 120_000;
  private static final String INSTALL =
      """
      umask 077
      [ ! -e /shared/cache.tar ] || tar -C /var/cache -xf /shared/cache.tar
      dpkg --no-triggers --install /shared/rulemaker.deb
      tar -C /var/cache -cf /shared/cache.tar rulemaker
      """;

  static PackagedHosts boot(String name, int count) throws LabException, IOException {
    return boot(name, count, BareHosts.packaged());
  }

  /** Boots hosts that have the given Debian package installed. */
  static PackagedHosts boot(String name, int count, Path file) throws LabException, IOException {
    PackagedHosts hosts = new PackagedHosts(BareHosts.boot(name, LabPlan.numbered(count)));
    try {
      BareHosts.share(hosts.lab, file, "rulemaker.deb");
      // Creating the class archive takes most of the time, so all hosts and tests share it.
      Path cache =
          file.resolveSibling(
              "../package-cache-" + Files.getLastModifiedTime(file).toMillis() + ".tar");
      if (Files.exists(cache)) {
        BareHosts.share(hosts.lab, cache, "cache.tar");
      }
      for (String host : hosts.lab.plan().hostNames()) {
        hosts.lab.runWithin(Duration.ofMinutes(5), host, "bash", "-ec", INSTALL);
      }
      DurableFile.write(
          cache,
          Files.readAllBytes(hosts.lab.sharedDirectory().resolve("cache.tar")),
          DurableFile.Access.PUBLIC);
      hosts.install("Held", "/usr/lib/ocf/resource.d/test/Held");
      return hosts;
    } catch (LabException | IOException e) {
      hosts.close();
      throw e;
    }
  }

  void install(String script, String path) throws LabException, IOException {
    for (String host : lab.plan().hostNames()) {
      lab.write(host, path, "755", Files.readString(Path.of("src/test/resources/hosts", script)));
    }
  }

  String on(String host, String script) throws LabException {
    return lab.script(host, script).strip();
  }

  void onAll(String script) throws LabException {
    for (String host : lab.plan().hostNames()) {
      on(host, script);
    }
  }

  /** Creates and starts a cluster, given its members as arguments of {@code cluster init}. */
  void create(String... members) throws LabException {
    on(FIRST, "umask 077; rulemaker cluster init demo " + String.join(" ", members));
    if (members.length > 1) {
      Invitations.join(lab, FIRST);
    }
    onAll("systemctl enable --now --no-block rulemaker");
    awaitOnline(members.length);
  }

  /** Creates and starts a cluster of two members with a witness and watchdog fencing. */
  void createWithWitness(String witness, String first, String second) throws LabException {
    on(witness, "systemctl enable --now rulemaker-witness");
    await(witness, "ss -ltn | grep :7820");
    on(
        FIRST,
        "rulemaker cluster init demo %s %s --witness %s > /shared/steps"
            .formatted(first, second, lab.plan().host(witness).address()));
    on(witness, "$(sed -n 's/^On the witness://p' /shared/steps)");
    Invitations.join(lab, FIRST);
    for (String host : lab.plan().hostsExcept(witness)) {
      on(host, "systemctl enable --now --no-block rulemaker");
    }
    awaitOnline(2);
    await(FIRST, "rulemaker status | grep 'has a vote'");
    on(FIRST, "rulemaker cluster watchdog enable");
  }

  void awaitOnline(int count) throws LabException {
    await(
        FIRST,
        "test $(/usr/lib/rulemaker/commands/crm_mon --output-as=xml | grep -c '<node .*online=.true') = "
            + count);
  }

  void configure(String text) throws LabException {
    lab.write(FIRST, "/tmp/test.crm", "644", text);
    on(FIRST, "rulemaker configure load --force /tmp/test.crm");
  }

  /** Waits until a script succeeds on a host. */
  void await(String host, String script) throws LabException {
    await(
        script,
        () -> {
          Lab.pause(1_000);
          return on(host, script) != null;
        });
  }

  void await(String what, WebCluster.Condition condition) throws LabException {
    try {
      WebCluster.await(what, LIMIT_MS, condition);
    } catch (LabException e) {
      StringBuilder text = new StringBuilder(e.getMessage());
      for (String host : lab.plan().hostNames()) {
        if (lab.isOn(host)) {
          text.append(
              "\n== "
                  + host
                  + "\n"
                  + on(
                      host, "rulemaker status 2>&1 || :; journalctl -b -u rulemaker -n 25 -o cat"));
        }
      }
      throw new LabException(text.toString(), e);
    }
  }

  @Override
  public void close() throws LabException {
    lab.close();
  }
}
