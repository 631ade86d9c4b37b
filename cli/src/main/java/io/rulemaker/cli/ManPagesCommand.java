package io.rulemaker.cli;

import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.cli.console.Version;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.zip.GZIPOutputStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Generates a man page for each command, including the help of its subcommands. */
@Command(name = "man-pages", hidden = true, description = "Generate the man pages for packaging.")
final class ManPagesCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FOLDER", description = "Output directory.")
  private Path folder;

  @Override
  public Integer call() throws IOException {
    CommandLine program = spec.parent().commandLine();
    write("rulemaker", head(program) + section("DESCRIPTION", program));
    for (CommandLine command : program.getSubcommands().values()) {
      if (!command.getCommandSpec().usageMessage().hidden()) {
        StringBuilder page =
            new StringBuilder(head(command)).append(section("DESCRIPTION", command));
        addSubcommands(command, page);
        write("rulemaker-" + command.getCommandName(), page.toString());
      }
    }
    return ExitCodes.OK;
  }

  private void write(String name, String text) throws IOException {
    Path file = folder.resolve(name + ".8.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      String end = ".SH SEE ALSO\n/usr/share/doc/rulemaker/docs/README.md\n";
      out.write((text + end).getBytes(StandardCharsets.UTF_8));
    }
  }

  private static String head(CommandLine command) {
    String name = command.getCommandSpec().qualifiedName("-");
    String[] about = command.getCommandSpec().usageMessage().description();
    return ".TH %s 8 \"\" \"%s\"\n.SH NAME\n%s \\- %s\n"
        .formatted(
            name.toUpperCase(Locale.ROOT),
            new Version().getVersion()[0],
            name,
            plain(about[0].formatted().replaceFirst("[.:]$", "")));
  }

  private static void addSubcommands(CommandLine command, StringBuilder page) {
    command.getSubcommands().values().stream()
        .distinct() // some have two names
        .filter(each -> !each.getCommandSpec().usageMessage().hidden())
        .forEach(
            each -> {
              page.append(section(each.getCommandSpec().qualifiedName(" "), each));
              addSubcommands(each, page);
            });
  }

  private static String section(String title, CommandLine command) {
    return ".SH " + plain(title) + "\n.nf\n" + plain(command.getUsageMessage(Ansi.OFF)) + ".fi\n";
  }

  /** Escapes text that roff would otherwise interpret as commands. */
  private static String plain(String text) {
    return text.replace("\\", "\\e").replaceAll("(?m)^([.'])", "\\\\&$1").replace("-", "\\-");
  }
}
