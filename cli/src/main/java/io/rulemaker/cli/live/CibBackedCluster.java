package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.value.Booleans;
import java.util.List;

/**
 * A cluster backed only by a CIB. It answers queries and accepts configuration changes, so that the
 * commands for a running cluster also work on a file or on uncommitted changes.
 */
abstract class CibBackedCluster implements LiveConnection {
  private final String name;

  /** The current CIB; null until it is loaded. */
  Element cib;

  CibBackedCluster(String name) {
    this.name = name;
  }

  /** Returns a copy of a CIB with its configuration replaced. */
  static Element with(Element cib, Element configuration) {
    Element changed = cib.copy();
    changed.removeChildren(child -> child.is("configuration"));
    changed.insert(0, configuration.copy());
    return changed;
  }

  /** Stores the changed CIB. */
  abstract void store() throws CommandFailure;

  @Override
  public Reply ask(Command command) throws CommandFailure {
    if (command instanceof Command.Query) {
      boolean quorate = Booleans.parse(cib.get("have-quorum")).orElse(true);
      return new Reply.State(
          name, null, 0, quorate, List.of(), true, cib.copy(), List.of(), List.of());
    }
    if (command instanceof Command.ChangeConfiguration change && change.undoAfterMs() == 0) {
      cib = with(cib, change.configuration());
      CibVersion.of(cib).afterConfigurationChange().writeTo(cib);
      store();
      return new Reply.Done("");
    }
    return new Reply.Refused(
        Reply.Kind.INVALID, "[" + name + "] is no running cluster, which this needs");
  }
}
