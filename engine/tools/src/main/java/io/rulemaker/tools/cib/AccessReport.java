package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.acl.AccessControl;
import io.rulemaker.tools.common.ExitStatus;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Prints a CIB with the permissions of one user, for {@code cibadmin --show-access}. */
final class AccessReport {
  private static final String NAMESPACES = "http://clusterlabs.org/ns/pacemaker/access/";

  private enum Level {
    DENIED("~DENIED~", 31),
    READABLE("READABLE", 34),
    WRITABLE("WRITABLE", 32);

    private final String label;
    private final String color;

    Level(String label, int color) {
      this.label = label;
      this.color = "\033[" + color + "m";
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    String prefix() {
      return "pcmk-access-" + word();
    }
  }

  private final Element cib;
  private final AccessControl access;
  private final boolean colored;
  private final boolean prefixed;
  private final StringBuilder text = new StringBuilder();

  private AccessReport(Element cib, String user, String style) {
    this.cib = cib;
    this.access = AccessControl.of(Cibs.upgraded(cib), user, List.of());
    this.colored = style.equals("color");
    this.prefixed = style.equals("namespace");
    text.append("<!-- ACLs as evaluated for user %s -->\n".formatted(user));
  }

  /** Returns the report for a document without comments. */
  static String render(Element document, String user, String style) {
    if (!List.of("auto", "text", "color", "namespace").contains(style)) {
      throw ExitStatus.USAGE.exception(
          "--show-access=%s is invalid: expected text, color or namespace", style);
    }
    AccessReport report = new AccessReport(document, user, style);
    report.append(document, "", null);
    return report.text.toString();
  }

  private Level level(Element element) {
    if (access.mayWrite(cib, element)) {
      return Level.WRITABLE;
    }
    return access.mayRead(cib, element) ? Level.READABLE : Level.DENIED;
  }

  private void append(Element element, String indent, Level inherited) {
    Level level = level(element);
    if (!colored && !prefixed && level != inherited) {
      text.append(inherited == null ? "" : indent + "\n");
      text.append("%svvv---[ %s ]---vvv\n".formatted(indent, level.label));
    }
    String start = indent + (colored ? level.color : "");
    String end = colored ? "\033[0m\n" : "\n";
    Element shown =
        new Element((prefixed && level != inherited ? level.prefix() + ":" : "") + element.name());
    element.forEachAttribute(shown::set);
    if (prefixed && inherited == null) {
      Stream.of(Level.WRITABLE, Level.READABLE, Level.DENIED)
          .filter(used -> !cib.findAll(each -> level(each) == used).isEmpty() || used == level)
          .forEach(used -> shown.set("xmlns:" + used.prefix(), NAMESPACES + used.word()));
    }
    String tag = CibWriter.write(shown).stripTrailing();
    if (element.children().isEmpty()) {
      text.append(start).append(tag).append(end);
      return;
    }
    text.append(start).append(tag, 0, tag.length() - "/>".length()).append(">\n");
    element.children().forEach(child -> append(child, indent + "  ", level));
    text.append(start).append("</").append(shown.name()).append('>').append(end);
  }
}
