package io.rulemaker.cli;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.common.TemporaryDirectory;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.process.ConfinedPolicyCompiler;
import io.rulemaker.membership.Command.Query;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.compiler.DiskCache;
import io.rulemaker.rules.compiler.DroolsCompiler;
import io.rulemaker.rules.compiler.PolicyCompilers;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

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
  private static final String CLUSTER = "/io/rulemaker/node/warm-up.xml";

  private final Console console;

  @Option(
      names = "--offline",
      description = "Run 'replay', 'policy check' and 'policy test' instead of the other commands.")
  private boolean offline;

  @Option(
      names = "--unsign",
      paramLabel = "JAR",
      description = "Remove the signature from this jar, because signed classes cannot be cached.")
  private Path signed;

  WarmUpCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, CibException, WireFormat.WireException {
    if (signed != null) {
      unsign(signed);
    }
    try (TemporaryDirectory directory = new TemporaryDirectory()) {
      Path cluster = extract(CLUSTER, directory.file("cluster.xml"));
      return offline ? runOffline(directory.path()) : runCommon(cluster);
    }
  }

  private static void unsign(Path jar) throws IOException {
    try (FileSystem content = FileSystems.newFileSystem(jar);
        Stream<Path> files = Files.list(content.getPath("META-INF"))) {
      for (Path file : files.filter(each -> each.toString().matches(".*\\.(SF|RSA)")).toList()) {
        Files.delete(file);
      }
      // Reading the manifest's digests of all classes would take 50 ms.
      Files.writeString(content.getPath(JarFile.MANIFEST_NAME), "Manifest-Version: 1.0\n");
    }
  }

  private static Path extract(String resource, Path file) throws IOException {
    return Files.writeString(file, BundledFiles.text(WarmUpCommand.class, resource));
  }

  /** Returns 0 if all samples passed, which means that they ran to their end. */
  private int runOffline(Path directory) throws IOException {
    Path policy = Files.createDirectory(directory.resolve("policy"));
    extract("warm-up/sample.drl", policy.resolve("sample.drl"));
    extract("warm-up/tests.yaml", policy.resolve("tests.yaml"));
    Path scenario = extract("warm-up/scenario.yaml", directory.resolve("scenario.yaml"));
    // The compiler process uses the archive too, so compile the trusted sample in this process.
    PolicyCompilers.use(new DiskCache(directory.resolve("cache"), new DroolsCompiler()));
    int exitCode =
        Stream.of(
                new String[] {"policy", "check", policy.toString()},
                new String[] {"policy", "test", policy.toString()},
                new String[] {"replay", scenario.toString()})
            .mapToInt(command -> Main.run(command, console))
            .reduce(ExitCodes.OK, Math::max);
    new ConfinedPolicyCompiler(console::warn).compile(List.of(""));
    return exitCode;
  }

  private int runCommon(Path cluster) throws IOException, CibException, WireFormat.WireException {
    String cib = cluster.toString();
    Main.run(new String[] {"--version"}, console);
    Main.run(new String[] {"simulate", "--help"}, console);
    Main.run(new String[] {"simulate", "-x", cib + ".missing"}, console);
    Main.run(new String[] {"simulate", "-x", cib, "-S", "-s"}, console);
    Main.run(new String[] {"simulate", "-x", cib, "-S", "-f", "one", "--output-as=json"}, console);
    runLive(CibReader.read(cluster), console);
    return ExitCodes.OK;
  }

  /** Runs typical commands against a stub cluster to load the classes that they use. */
  private static void runLive(Element cib, Console console)
      throws IOException, WireFormat.WireException {
    List<String> members = List.of("one");
    Reply.State state =
        new Reply.State("one", "one", 1, true, members, true, cib, List.of(), List.of());
    WireFormat wire = new WireFormat();
    wire.read(wire.write(new Envelope("client", 1, state)));
    LiveConnector live =
        socket -> command -> command instanceof Query ? state : new Reply.Done("changed");
    Main.run(new String[] {"status"}, console, live);
    Main.run(new String[] {"resource", "where", "ip", "--here"}, console, live);
    Main.run(new String[] {"configure", "show"}, console, live);
    Main.run(new String[] {"resource", "meta", "web", "priority=1"}, console, live);
  }
}
