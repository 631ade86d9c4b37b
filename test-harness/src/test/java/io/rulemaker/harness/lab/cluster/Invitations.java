package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;

/** Joins lab hosts to a cluster with the same commands that operators use. */
final class Invitations {
  private static final long LIMIT_MS = 60_000;

  private Invitations() {}

  /** Joins all other members using the invitation codes printed on the first host. */
  static void join(Lab lab, String first) throws LabException {
    join(lab, first, "");
  }

  /** Joins the hosts that the arguments of {@code cluster invite} select. */
  static void join(Lab lab, String first, String arguments) throws LabException {
    String invite = "setsid rulemaker cluster invite " + arguments;
    lab.script(first, ": > /tmp/invited; " + invite + " > /tmp/invited 2>&1 < /dev/null &");
    WebCluster.await(
        "the invitation codes are printed",
        LIMIT_MS,
        () -> lab.run(first, "cat", "/tmp/invited").contains("Waiting for the hosts to join"));
    for (String line : lab.run(first, "cat", "/tmp/invited").lines().toList()) {
      if (line.startsWith("On ")) {
        String[] words = line.split(":\\s+", 2);
        lab.script(words[0].substring("On ".length()), words[1]);
      }
    }
  }
}
