package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.ClusterSnapshot;
import io.rulemaker.engine.Scheduler;
import io.rulemaker.engine.admin.EditException;
import io.rulemaker.engine.cib.CibException;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.cib.SchemaUpgrade;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.rules.PolicySet;
import java.util.List;
import picocli.CommandLine.Mixin;

/** The session of a live-cluster command: a connection to a member, and a console. */
public class LiveSession {
  private final Console console;
  private final LiveConnector source;
  private LiveConnection live;

  @Mixin private final MemberOptions whom = new MemberOptions();

  /** Called by the CLI's command factory. */
  public LiveSession(Console console, LiveConnector source) {
    this.console = console;
    this.source = source;
  }

  Console console() {
    return console;
  }

  void line(String text) {
    console.line(text);
  }

  /** Writes and flushes a line, so that it appears before the output of other programs. */
  public void say(String text) {
    console.line(text);
    console.flush();
  }

  /** Queries and returns the current cluster state. */
  public Reply.State state() throws CommandFailure {
    Reply.State state = expect(Reply.State.class, ask(new Command.Query()));
    requireConfiguration(state);
    return state;
  }

  /** Fails if the member has just started and has no configuration yet. */
  static void requireConfiguration(Reply.State state) throws CommandFailure {
    if (state.cib() == null) {
      throw new CommandFailure(
          ExitCodes.TEMPORARY, "the member here knows no configuration yet: try again in a moment");
    }
  }

  /** Sends a command and returns the reply, which may be a rejection. */
  Reply ask(Command command) throws CommandFailure {
    try {
      if (live == null) {
        live = open();
      }
      return live.ask(command);
    } catch (CommandFailure e) {
      close(); // a late reply must not be mistaken for the reply to the next request
      throw e;
    }
  }

  /** Connects to the member specified on the command line. */
  LiveConnection open() throws CommandFailure {
    return source.open(whom);
  }

  /** Returns the current connection to the member, or null if there is none. */
  final LiveConnection live() {
    return live;
  }

  /** Returns whether the connected member runs on this machine. */
  boolean isLocalMember() {
    return live != null && live.isOnThisMachine();
  }

  /** Returns whether changes are only accumulated in a draft, to be sent later. */
  boolean isDraftSession() {
    return live != null && live.isDraft();
  }

  private void close() {
    if (live != null) {
      live.close();
      live = null;
    }
  }

  /** Returns the reply as the expected type; any other reply is treated as a rejection. */
  static <T extends Reply> T expect(Class<T> kind, Reply reply) throws CommandFailure {
    if (!kind.isInstance(reply)) {
      throw refused(reply);
    }
    return kind.cast(reply);
  }

  /** Converts a rejection to a command failure. */
  static CommandFailure refused(Reply reply) {
    if (!(reply instanceof Reply.Refused refused)) {
      return new CommandFailure(
          ExitCodes.INTERNAL,
          "the member answered with [" + reply + "], which makes no sense here");
    }
    int code =
        switch (refused.kind()) {
          case CONFLICT, NO_LEADER -> ExitCodes.TEMPORARY;
          case NO_QUORUM -> ExitCodes.NO_QUORUM;
          case INVALID -> ExitCodes.BAD_INPUT;
          case DENIED -> ExitCodes.DENIED;
        };
    return new CommandFailure(code, refused.text());
  }

  /** Converts a failed edit to a command failure. */
  static CommandFailure impossible(EditException e) {
    int code =
        switch (e.kind()) {
          case INVALID -> ExitCodes.USAGE;
          case NO_SUCH_THING -> ExitCodes.NO_SUCH_THING;
          case EXISTS -> ExitCodes.EXISTS;
        };
    return new CommandFailure(code, e.getMessage(), e);
  }

  /** Returns a copy of a CIB, upgraded to the latest schema. */
  static Element upgraded(Element cib) throws CommandFailure {
    Element copy = cib.copy();
    try {
      SchemaUpgrade.upgrade(copy, notice -> {});
    } catch (CibException e) {
      throw new CommandFailure(ExitCodes.BAD_CONFIGURATION, e.getMessage(), e);
    }
    return copy;
  }

  /** Returns the scheduler's view of a CIB at the current time. */
  static Cluster observe(Element cib) throws CommandFailure {
    return observe(cib, PolicySet.builtIn());
  }

  /** Returns the scheduler's view of a CIB at the current time, using the given policies. */
  static Cluster observe(Element cib, PolicySet policies) throws CommandFailure {
    return new Scheduler(policies).observe(new ClusterSnapshot(upgraded(cib), nowSeconds()));
  }

  /** The configured nodes. */
  public static List<Element> nodes(Element cib) {
    return cib.getOrCreateChild("configuration").getOrCreateChild("nodes").children("node");
  }

  static long nowSeconds() {
    return System.currentTimeMillis() / 1000;
  }

  /** Returns the given node name or, if it is null, the node of the contacted member. */
  static String nodeOrLocal(String node, Reply.State state) {
    return node == null ? state.node() : node;
  }
}
