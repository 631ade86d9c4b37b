package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.DefineCommand;
import io.rulemaker.node.tools.CommandParser;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests the lines that an operator types into the console. */
class TypedCommandTest {
  private final FakeCluster cluster = new FakeCluster();

  private CommandParser.Outcome parse(String line) {
    return new ServiceCommands().parse(line, cluster, Caller.local(), Analyzer.IN_PROCESS);
  }

  @AfterEach
  void assertNothingChanged() {
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      quoteCharacter = '`',
      textBlock =
          """
          help                         ! 0  ! Usage: rulemaker
          help resource move           ! 0  ! Usage: rulemaker resource move
          cluster init --help          ! 0  ! Usage: rulemaker cluster init
          rulemaker status             ! 0  ! Online:
          resource                     ! 0  ! apache
          incident list                ! 0  ! n3 was lost
          recipe show web              ! 0  ! Apache
          rulemaker                    ! 64 ! Missing command
          resource stop                ! 64 ! Missing required parameter
          resource stop db; status     ! 64 ! Unexpected ';'
          status > file                ! 64 ! Unexpected '>'
          resource stop db #now        ! 64 ! Unexpected '#'
          resource stop "db            ! 64 ! closing quotation mark
          status --watch               ! 64 ! not available in the console
          status --socket none         ! 64 ! not available in the console
          configure load none.crm      ! 64 ! not available in the console
          policy load none.drl         ! 64 ! not available in the console
          recipe show none.yml         ! 64 ! not available in the console
          recipe apply --yes none.yaml ! 64 ! not available in the console
          agent list                   ! 64 ! 'agent list' is not available
          explain                      ! 64 ! select it on the Cluster page
          explain web                  ! 64 ! select it on the Cluster page
          survive                      ! 64 ! Open the Failures page
          quorum                       ! 0  ! Quorate:          Yes
          -f none.xml status           ! 64 ! Unknown option
          """)
  void printsWhatIsNoChange(String line, int exitCode, String text) {
    CommandParser.Printed printed = assertInstanceOf(CommandParser.Printed.class, parse(line));

    assertTrue(printed.output().contains(text), printed.output());
    assertEquals(exitCode, printed.exitCode());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "resource disable db",
        "resource move db n2 --lifetime PT10M",
        "resource param db a=b",
        "node attribute n1 rack=a",
        "property set batch-limit=3",
        "configure location l db -inf: n2",
        "configure undo",
        "fence node n2",
        "ticket grant T",
        "recipe apply address ip=10.0.0.9",
        "recipe apply address ip=10.0.0.9 --yes"
      })
  void returnsAChangeWithoutApplyingIt(String line) {
    CommandParser.Outcome outcome = parse(line);

    assertInstanceOf(CommandParser.Requested.class, outcome, outcome.toString());
  }

  @Test
  void keepsTheOptionsOfAChange() {
    ChangeOptions options =
        ((CommandParser.Requested) parse("resource stop db -nf --undo-after 1m")).options();

    assertTrue(options.dryRun() && options.force());
    assertEquals(60_000, options.undoAfterMs());
  }

  @Test
  void splitsWordsAsAShellDoes() {
    assertEquals(
        List.of("a=two words", "it's", "", "x\\y\"$z", "b c", "\\|", "n#1"),
        ShellWords.split(" a=\"two words\"\tit\\'s '' \"x\\y\\\"$z\" b\\ c '\\|' n#1 "));
  }

  @Test
  void everyListedCommandExists() {
    PrintWriter none = new PrintWriter(new StringWriter());
    CommandLine root = Main.allCommands(new Console(none, none));
    for (String name : Iterables.concat(TypedCommand.COMMANDS, TypedCommand.PAGES.keySet())) {
      CommandLine command = root;
      for (String word : name.split(" ", -1)) {
        command = command.getSubcommands().get(word);
        assertNotNull(command, name);
      }
      assertEquals("rulemaker " + name, command.getCommandSpec().qualifiedName());
    }
  }

  @Test
  void refusesEveryOtherCommandByTheNameThatWasTyped() {
    PrintWriter none = new PrintWriter(new StringWriter());
    Main.allCommands(new Console(none, none)).getSubcommands().forEach(this::assertRefused);
  }

  private void assertRefused(String typed, CommandLine command) {
    command.getSubcommands().forEach((word, child) -> assertRefused(typed + " " + word, child));
    String name = command.getCommandSpec().qualifiedName().substring("rulemaker ".length());
    if (command.getSubcommands().isEmpty()
        && !TypedCommand.COMMANDS.contains(name)
        && !(command.getCommand() instanceof DefineCommand)) {
      String output = assertInstanceOf(CommandParser.Printed.class, parse(typed)).output();
      assertTrue(output.contains("'" + typed + "' is not available in the console"), output);
    }
  }
}
