package io.rulemaker.cib.crmsh;

import static io.rulemaker.cib.crmsh.BlockText.CONTINUATION;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.util.Locale;

/**
 * Reads and writes the statement {@code alert ID PATH [attributes …] [meta …] [select
 * [nodes|fencing|resources|attributes { NAME… }]…] [to [{] VALUE [attributes …] [meta …] [}]]…}
 * (L-36, L-40).
 */
final class AlertStatement {

  private AlertStatement() {}

  /** Parses the words after the ID into a new alert element. */
  static Element read(StatementCursor words, String id, UniqueIdGenerator ids)
      throws EditException {
    BlockReader blocks = new BlockReader(words, ids);
    Element alert = new Element("alert").set("id", ids.of(id));
    alert.set("path", words.next("the path of the alert agent"));
    Element owner = alert;
    while (words.has()) {
      if (words.take("to")) {
        words.take("{");
        owner = alert.add("recipient", ids.of(id + "-recipient"));
        owner.set("value", words.next("the recipient"));
      } else if (words.take("}")) {
        owner = alert;
      } else if (words.take("select")) {
        select(words, alert, ids);
      } else if (!blocks.readInto(owner, "attributes", "meta")) {
        words.end();
      }
    }
    return alert;
  }

  private static void select(StatementCursor words, Element alert, UniqueIdGenerator ids)
      throws EditException {
    Element select = alert.getOrCreateChild("select");
    while (true) {
      String kind = words.peek().toLowerCase(Locale.ROOT);
      if (kind.matches("nodes|fencing|resources")) {
        words.take(kind);
        select.getOrCreateChild("select_" + kind);
      } else if (kind.equals("attributes") && words.peekSecond().equals("{")) {
        words.take("attributes");
        words.take("{");
        Element attributes = select.getOrCreateChild("select_attributes");
        while (!words.take("}")) {
          String name = words.next("} or the name of an attribute");
          attributes.add("attribute", ids.derived(alert.id(), "select-" + name)).set("name", name);
        }
      } else {
        break;
      }
    }
    if (select.children().isEmpty()) {
      throw words.error("select requires nodes, fencing, resources or attributes { NAME… }");
    }
  }

  /** Returns the statement for an alert element. */
  static String write(Element alert, BlockText blocks) {
    StringBuilder out = new StringBuilder("alert ").append(alert.id()).append(' ');
    out.append(BlockText.quoted(alert.get("path", "")));
    for (Element child : alert.children()) {
      if (child.is("recipient")) {
        out.append(CONTINUATION).append("to { ").append(BlockText.quoted(child.get("value", "")));
        for (Element block : child.children()) {
          out.append(' ').append(blocks.of(keyword(block), block));
        }
        out.append(" }");
      } else if (child.is("select")) {
        out.append(CONTINUATION).append("select");
        child.children().forEach(kind -> out.append(' ').append(selected(kind)));
      } else {
        out.append(CONTINUATION).append(blocks.of(keyword(child), child));
      }
    }
    return out.toString();
  }

  private static String selected(Element kind) {
    String name = kind.name().substring(kind.name().indexOf('_') + 1);
    if (!kind.is("select_attributes")) {
      return name;
    }
    StringBuilder out = new StringBuilder(name).append(" {");
    for (Element attribute : kind.children()) {
      out.append(' ').append(BlockText.quoted(attribute.get("name", "")));
    }
    return out.append(" }").toString();
  }

  private static String keyword(Element block) {
    return block.is("meta_attributes") ? "meta" : "attributes";
  }
}
