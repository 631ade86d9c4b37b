package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.cluster.DocumentedCommands.HostCommand;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs documented commands on the hosts of a lab, filling in invitation codes and keys, and
 * confirming prompts.
 */
final class LabTerminal {
  private static final long LIMIT_MS = 120_000;
  private static final String JOIN = "rulemaker cluster join ";

  private final Lab lab;

  /** The output of the most recent command that issued invitations. */
  private String invitation = "";

  /** The public key that was printed last. */
  private String key;

  LabTerminal(Lab lab) {
    this.lab = lab;
  }

  /**
   * Runs a command, which must succeed. A command that waits for other hosts is left running in the
   * background.
   */
  void run(HostCommand command) throws LabException {
    String text = command.text();
    if (text.matches("rulemaker cluster (invite|init).*")) {
      invite(command);
    } else if (text.equals("rulemaker cluster keys list --own")) {
      key = lab.script(command.host(), text).strip();
    } else {
      String quiet = " > /tmp/typed 2>&1 || { tr '\\n' ' ' < /tmp/typed >&2; false; }";
      lab.script(
          command.host(),
          "cd; export DEBIAN_FRONTEND=noninteractive; yes | { %s; }%s"
              .formatted(commandLine(command), quiet));
    }
  }

  private void invite(HostCommand command) throws LabException {
    String ended = "; echo ended $?) > /tmp/invitation 2>&1 < /dev/null &";
    lab.script(command.host(), ": > /tmp/invitation; (setsid " + command.text() + ended);
    WebCluster.await(
        "'" + command.text() + "' prints its invitations",
        LIMIT_MS,
        () -> {
          invitation = lab.run(command.host(), "cat", "/tmp/invitation");
          return invitation.matches("(?s).*(Waiting for the hosts|ended).*");
        });
    assertTrue(invitation.matches("(?s).*(Waiting for the hosts|ended 0).*"), invitation);
    Matcher enroll = Pattern.compile("witness enroll (\\S+)").matcher(invitation);
    if (enroll.find()) {
      key = enroll.group(1);
    }
  }

  /**
   * Returns the command line to run: substitutes the printed invitation code, and adds {@code
   * --yes} where the prompt would need a terminal.
   */
  private String commandLine(HostCommand command) {
    if (command.text().startsWith("rulemaker recipe apply")) {
      return command.text() + " --yes";
    }
    if (!command.text().startsWith(JOIN)) {
      return command.text().replace(" enroll KEY", " enroll " + key);
    }
    String own = "On " + command.host() + ": ";
    String printed =
        invitation.lines().filter(line -> line.startsWith(own)).findFirst().orElseThrow();
    return printed.substring(own.length()).strip();
  }
}
