package io.rulemaker.engine.member;

import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.Require;
import java.util.List;
import java.util.Set;

/** What a client asks of a member. The member forwards what only the leader can do. */
public sealed interface Command extends Message {

  /** Whether it asks this node to leave the cluster in order. */
  default boolean asksToLeave(String node) {
    return this instanceof Happen happen
        && happen.event() instanceof Event.ShutdownRequested request
        && request.node().equals(node);
  }

  /**
   * A command of a user whom access control lists may restrict (L-37). The service that gets the
   * command names the user; the leader reads the lists when it carries the command out.
   *
   * @param groups the user's groups on the machine of that service
   */
  record AskedBy(String user, List<String> groups, Command command) implements Command {
    public AskedBy {
      Require.name(user, "user");
      groups = Require.all(groups, "groups");
      if (Require.present(command, "command") instanceof AskedBy) {
        throw new Require.NotMet("command is asked for by two users");
      }
    }
  }

  /** Asks for the state of the cluster; answered by {@link Reply.State}. */
  record Query() implements Command {}

  /**
   * Replaces the configuration; answered when a quorum has it on disk.
   *
   * @param expected the version that the change was made from, {@code A.E} ({@code admin_epoch} and
   *     {@code epoch}); refused if another one is in force by now. Null to replace any version.
   * @param configuration the new element {@code configuration}
   * @param what describes the change for people, such as {@code resource web was moved to s2}
   * @param origin the program and its user, such as {@code rulemaker resource move on s1 by root}
   * @param undoAfterMs the change is undone after this time, in ms, unless {@link ConfirmChange}
   *     comes before; 0 if it stays; {@link #TAKES_BACK} if this undoes the one that waits
   * @param written when the expected version was written, as its root says. A member that was cut
   *     off may have written another version of the same number. Null if not known
   */
  record ChangeConfiguration(
      String expected,
      Element configuration,
      String what,
      String origin,
      long undoAfterMs,
      String written)
      implements Command {
    /** In place of a time: this change undoes the one that was not confirmed. */
    public static final long TAKES_BACK = -1;

    /** How much of the origin is kept that a program claims, in characters. */
    private static final int LONGEST_CLAIM = 200;

    public ChangeConfiguration {
      if (!Require.present(configuration, "configuration").is("configuration")) {
        throw new Require.NotMet(
            "configuration is an element [" + configuration.name() + "]; send <configuration>");
      }
      what = what == null ? "the configuration was changed" : line(what, "what");
      origin = origin == null ? "unknown" : line(origin, "origin");
      if (undoAfterMs != TAKES_BACK) {
        Require.notNegative(undoAfterMs, "undoAfterMs");
      }
    }

    /** Creates a change that stays. */
    public ChangeConfiguration(String expected, Element configuration, String what, String origin) {
      this(expected, configuration, what, origin, 0, null);
    }

    /**
     * Creates a change of the document that a client read.
     *
     * @param cib the document that it was made from
     */
    public static ChangeConfiguration of(
        Element cib, Element configuration, String what, String origin, long undoAfterMs) {
      return new ChangeConfiguration(
          CibVersion.of(cib).configuration(),
          configuration,
          what,
          origin,
          undoAfterMs,
          cib.get(CibVersion.WRITTEN));
    }

    /**
     * Adds the user's name, as the service knows it, to the origin, unless it is there already.
     *
     * @param who such as {@code ann over https}
     */
    public ChangeConfiguration signedBy(String who) {
      if (origin.endsWith(" by " + who)) {
        return this;
      }
      String claimed = origin.substring(0, Math.min(origin.length(), LONGEST_CLAIM));
      return new ChangeConfiguration(
          expected, configuration, what, who + " (" + claimed + ")", undoAfterMs, written);
    }

    private static String line(String text, String field) {
      return Require.textOrNull(text, field).replaceAll("\\p{Cntrl}", " ");
    }
  }

  /** Confirms a change that would be undone otherwise. */
  record ConfirmChange() implements Command {}

  /**
   * Makes an event happen: {@code AttributeChanged} (transient), {@code TicketChanged}, {@code
   * HistoryCleared} or {@code ShutdownRequested}. Clients cannot ask for other events.
   */
  record Happen(Event event) implements Command {
    public Happen {
      Require.present(event, "event");
      boolean allowed =
          event instanceof Event.AttributeChanged
              || event instanceof Event.TicketChanged
              || event instanceof Event.HistoryCleared
              || event instanceof Event.ShutdownRequested;
      if (!allowed) {
        throw new Require.NotMet(
            "event ["
                + event.getClass().getSimpleName()
                + "] cannot be asked for: it happens or it does not");
      }
    }
  }

  /**
   * Changes a transient attribute when no other change of it was asked for during a time, on any
   * node (L-26); answered when the change took effect.
   *
   * @param delayMs that time, in ms
   */
  record Dampen(Event.AttributeChanged change, long delayMs) implements Command {
    /** The longest delay, in ms; a longer one is a mistake. */
    private static final long LONGEST_MS = 24 * 3_600_000L;

    public Dampen {
      Require.present(change, "change");
      if (delayMs < 0 || delayMs > LONGEST_MS) {
        throw new Require.NotMet(
            "delayMs [" + delayMs + "] is not between [0] and [" + LONGEST_MS + "], a day");
      }
    }
  }

  /**
   * Fences a node now, whatever the policies say.
   *
   * @param action {@code off}, {@code reboot} or {@code on}
   */
  record FenceNow(String node, String action) implements Command {
    private static final Set<String> ACTIONS = Set.of("off", "reboot", "on");

    public FenceNow {
      Require.name(node, "node");
      if (!ACTIONS.contains(Require.name(action, "action"))) {
        throw new Require.NotMet("action [" + action + "] is none of off, reboot, on");
      }
    }
  }

  /** Adds members, or changes their addresses. A new member gets its vote when it follows. */
  record AddMembers(List<Place> members) implements Command {
    public AddMembers {
      members = Require.all(members, "members");
    }
  }

  /**
   * The addresses of a member.
   *
   * @param addresses {@code host:port} for each link; none if the bus needs none
   */
  record Place(String node, List<String> addresses) {
    public Place {
      if (!Require.name(node, "node").matches("[A-Za-z0-9._-]+")) {
        throw new Require.NotMet(
            "node [" + node + "] is no name; use letters, digits, '.', '_', '-'");
      }
      addresses = Require.allOrNone(addresses, "addresses");
      for (String address : addresses) {
        if (!address.matches("[^\\s,#]+:\\d{1,5}")) {
          throw new Require.NotMet("address [" + address + "] is none; write host:port");
        }
      }
    }
  }

  /**
   * Removes a member: it loses its vote, leaves in order if it is in touch, and is taken off the
   * list then. Answered when the removal was begun.
   */
  record RemoveMember(String node) implements Command {
    public RemoveMember {
      Require.name(node, "node");
    }
  }

  /**
   * Declares the configuration of the receiving member authoritative, and returns the vote to all
   * connected members that are recovering. Changes that only other members have stored are lost.
   * This command is not forwarded, and it is refused in a partition with quorum.
   */
  record Recover() implements Command {}

  /** Confirms that a node is down, on the operator's responsibility (L-32). */
  record ConfirmDown(String node) implements Command {
    public ConfirmDown {
      Require.name(node, "node");
    }
  }

  /**
   * Asks for earlier versions of the configuration; answered by {@link Reply.Versions}, from the
   * disk of the service that gets the command.
   *
   * @param version the only one wanted, {@code A.E} ({@code admin_epoch} and {@code epoch}); null
   *     to list all
   */
  record History(String version) implements Command {
    public History {
      Require.textOrNull(version, "version");
    }
  }

  /**
   * Asks for the history of the cluster as people read it; answered by {@link Reply.Account}, by
   * the service that gets the command.
   *
   * @param incident the only incident wanted, with its timeline; null for the last day
   */
  record LookBack(String incident) implements Command {
    public LookBack {
      Require.textOrNull(incident, "incident");
    }
  }

  /**
   * Asks for a part of a node's records of some time, for a report; answered by {@link Reply.Part}.
   * The service that gets the command passes it on to that node.
   *
   * @param node the node that has the records
   * @param fromMs the beginning of that time, ms since the epoch
   * @param toMs the end of that time, ms since the epoch
   * @param offset how many bytes the client has already
   */
  record Collect(String node, long fromMs, long toMs, long offset) implements Command {
    public Collect {
      Require.name(node, "node");
      Require.notNegative(fromMs, "fromMs");
      Require.notNegative(toMs, "toMs");
      Require.notNegative(offset, "offset");
    }
  }

  /**
   * Asks for the steps of the leader's controller; answered by {@link Reply.Recorded}. To record, a
   * client asks repeatedly, each time with the position from the previous answer.
   *
   * @param epoch the epoch in that answer; 0 at first
   * @param after the number of the last line in that answer; 0 at first
   */
  record Record(long epoch, long after) implements Command {
    public Record {
      Require.notNegative(epoch, "epoch");
      Require.notNegative(after, "after");
    }
  }
}
