package io.rulemaker.cli;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.cli.live.MemberOptions;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.tools.common.CallingProcess;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The console and the connection of a command that runs inside the node service.
 *
 * <p>A caller that gets no answer starts over in its own process. So that this never repeats a
 * change or a line of output, the caller must confirm that it is still waiting before either. From
 * then on the command runs to its end even if the caller exits, so that no change is left half
 * done.
 */
final class ServiceCall implements LiveConnector, LiveConnection {
  private final CallingProcess process;
  private final LiveConnection member;
  private final Caller caller;
  private final Analyzer analyzer;
  private final Console console;
  private final List<Runnable> unsentOutput = new ArrayList<>();
  private boolean repeatable = true;
  private boolean confirmed;
  private boolean callerGone;

  ServiceCall(CallingProcess process, LiveConnection member, Caller caller, Analyzer analyzer) {
    this.process = process;
    this.member = member;
    this.caller = caller;
    this.analyzer = analyzer;
    this.console = new Console(writer(process::print), writer(process::printError));
  }

  private PrintWriter writer(Consumer<String> stream) {
    return new PrintWriter(
        new StringWriter() {
          @Override
          public void flush() {
            String text = toString();
            getBuffer().setLength(0);
            if (!text.isEmpty()) {
              unsentOutput.add(() -> stream.accept(text));
            }
          }
        });
  }

  Console console() {
    return console;
  }

  /** Returns whether the command has neither sent a change nor shown any output. */
  boolean isRepeatable() {
    return repeatable;
  }

  /** Sends everything that the command has printed to the caller. */
  void sendOutput() {
    console.flush();
    unsentOutput.forEach(Runnable::run);
    unsentOutput.clear();
  }

  @Override
  public Reply ask(Command command) {
    repeatable &= command instanceof Command.Query && unsentOutput.isEmpty();
    if (!repeatable && !callerGone) {
      confirmWaiting();
    }
    return member.ask(command);
  }

  private void confirmWaiting() {
    try {
      sendOutput();
      process.confirmWaiting();
      confirmed = true;
    } catch (UncheckedIOException e) {
      if (!confirmed) { // The caller may be running the command itself by now.
        throw AdminException.Kind.UNREACHABLE.exception(e, "The command was interrupted.");
      }
      callerGone = true;
    }
  }

  @Override
  public boolean isOnThisMachine() {
    return true;
  }

  /** Returns the local member. The client has already applied {@code --socket}. */
  @Override
  public LiveConnection open(MemberOptions options) {
    return this;
  }

  @Override
  public Admin admin(LiveConnection connection) {
    return new Admin(connection, caller, analyzer);
  }
}
