package io.rulemaker.harness.procedure;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.tools.Tools;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.LiveCluster;
import io.rulemaker.tools.common.LocalProcess;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Runs Rulemaker's low-level tools on a simulated member. Time passes while they wait for it. */
record SimulatedShell(SimulatedMachine member) implements LiveCluster, LiveConnection {
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
  private static final long REPLY_TIMEOUT_MS = 120_000;

  /** Runs a command line whose words may be in single quotes, and returns its error if it fails. */
  Optional<String> run(String line) {
    List<String> words =
        WORD.matcher(line)
            .results()
            .map(word -> word.group(1) == null ? word.group() : word.group(1))
            .toList();
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
    LocalProcess process =
        new LocalProcess(Path.of("/"), Map.of(), InputStream.nullInputStream(), stream, stream);
    int exitCode =
        Tools.run(new Invocation(words.get(0), words.subList(1, words.size()), process, this));
    String message = output.toString(StandardCharsets.UTF_8).strip().replace('\n', ' ');
    return exitCode == 0 ? Optional.empty() : Optional.of("exit code " + exitCode + " " + message);
  }

  @Override
  public Admin admin() {
    return new Admin(this, new Caller("root", Caller.Role.OPERATOR));
  }

  @Override
  public String localNode() {
    return member.name();
  }

  @Override
  public Reply ask(Command command) {
    List<Reply> replies = new ArrayList<>();
    member.service().ask(command, replies::add);
    long untilMs = member.cluster().time().nowMs() + REPLY_TIMEOUT_MS;
    while (replies.isEmpty()) {
      if (!member.serves() || !member.cluster().next(untilMs)) {
        throw AdminException.Kind.TIMEOUT.exception("%s did not reply.", member.name());
      }
    }
    if (replies.get(0) instanceof Reply.Refused) {
      // A tool that has lost its leader polls in real time, so complete the failover first.
      member.cluster().pass(2 * member.cluster().lossDetectionMs());
    }
    return replies.get(0);
  }
}
