package io.rulemaker.cli;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Command.Query;
import io.rulemaker.membership.Reply;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Runs typical commands so that the launcher can add their classes to a class data archive. This
 * runs once per installation; without the archive, commands work but start more slowly.
 */
@Command(
    name = "warm-up",
    hidden = true,
    description =
        "Run sample commands so that the launcher can cache their classes for faster startup.")
final class WarmUpCommand implements Callable<Integer> {
  @Override
  public Integer call() throws IOException, CibException, WireFormat.WireException {
    Console nowhere =
        new Console(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));
    Path file = Files.createTempFile("rulemaker", ".xml");
    try (InputStream cluster = getClass().getResourceAsStream("/io/rulemaker/node/warm-up.xml")) {
      Files.write(file, cluster.readAllBytes());
      String cib = file.toString();
      String node = "one";
      Main.run(new String[] {"--version"}, nowhere);
      Main.run(new String[] {"simulate", "--help"}, nowhere);
      Main.run(new String[] {"simulate", "-x", cib + ".missing"}, nowhere);
      Main.run(new String[] {"simulate", "-x", cib, "-S", "-s"}, nowhere);
      Main.run(new String[] {"simulate", "-x", cib, "-S", "-f", node, "--output-as=json"}, nowhere);
      runLive(CibReader.read(file), nowhere);

    } finally {
      Files.deleteIfExists(file);
    }
    return ExitCodes.OK;
  }

  /** Runs typical commands against a stub cluster to load the classes that they use. */
  private static void runLive(Element cib, Console nowhere)
      throws IOException, WireFormat.WireException {
    List<String> members = List.of("one");
    Reply.State state =
        new Reply.State("one", "one", 1, true, members, true, cib, List.of(), List.of());
    WireFormat wire = new WireFormat();
    wire.read(wire.write(new Envelope("client", 1, state)));
    LiveConnector live =
        socket -> command -> command instanceof Query ? state : new Reply.Done("changed");
    Main.run(new String[] {"status"}, nowhere, live);
    Main.run(new String[] {"resource", "where", "ip", "--here"}, nowhere, live);
    Main.run(new String[] {"configure", "show"}, nowhere, live);
    Main.run(new String[] {"resource", "meta", "web", "priority=1"}, nowhere, live);
  }
}
