import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import java.io.File;
import java.io.IOException;
import java.util.List;
import org.asciidoctor.Asciidoctor;
import org.asciidoctor.Attributes;
import org.asciidoctor.Options;
import org.asciidoctor.SafeMode;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.codegen.docgen.manpage.ManPageGenerator;

/** Writes a man page for each command. Arguments: a scratch directory and the output directory. */
class ManPages {
  public static void main(String[] args) throws IOException {
    File sources = new File(args[0]);
    CommandLine program = Main.allCommands(Console.standard());
    quoteSynopses(program);
    ManPageGenerator.generateManPage(
        sources, null, new boolean[0], false, program.getCommandSpec());
    Options options =
        Options.builder().backend("manpage").safe(SafeMode.UNSAFE).toDir(new File(args[1])).build();
    options.setAttributes(Attributes.builder().attribute("hardbreaks-option", "").build());
    try (Asciidoctor asciidoctor = Asciidoctor.Factory.create()) {
      asciidoctor.convertFiles(List.of(sources.listFiles()), options);
    }
  }

  /**
   * Makes each synopsis a literal block, because AsciiDoc would otherwise drop some bracketed
   * options.
   */
  private static void quoteSynopses(CommandLine command) {
    String synopsis =
        command.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF)).getHelp().synopsis(0);
    command
        .getCommandSpec()
        .usageMessage()
        .customSynopsis("....", synopsis.strip().replace("%", "%%"), "....");
    command.getSubcommands().values().stream().distinct().forEach(ManPages::quoteSynopses);
  }
}
