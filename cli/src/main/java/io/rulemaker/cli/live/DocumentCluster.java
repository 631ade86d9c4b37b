package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.engine.cib.CibVersion;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.value.Booleans;
import java.util.List;

/**
 * A cluster that is only a document: it shows what stands there and takes changes, so that every
 * command for a running cluster works on a file, or on changes that are not sent yet.
 */
abstract class DocumentCluster implements Live {
  private final String name;

  /** What stands there; null until it is known. */
  Element cib;

  DocumentCluster(String name) {
    this.name = name;
  }

  /** A copy of a document with another configuration. */
  static Element with(Element cib, Element configuration) {
    Element changed = cib.copy();
    changed.removeChildren(child -> child.is("configuration"));
    changed.insert(0, configuration.copy());
    return changed;
  }

  /** Keeps the changed document. */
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
