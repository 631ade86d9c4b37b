package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.acl.AccessControl;
import io.rulemaker.tools.common.ExitStatus;
import java.util.List;

/** Prints a CIB with the permissions of one user, for {@code cibadmin --show-access}. */
final class AccessReport {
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
  }

  private final Element cib;
  private final AccessControl access;
  private final boolean colored;
  private final StringBuilder text = new StringBuilder();

  private AccessReport(Element cib, String user, boolean colored) {
    this.cib = cib;
    this.access = AccessControl.of(Cibs.upgraded(cib), user, List.of());
    this.colored = colored;
    text.append("<!-- ACLs as evaluated for user %s -->\n".formatted(user));
  }

  /** Returns the report for a document without comments. */
  static String render(Element document, String user, String style) {
    if (!List.of("auto", "text", "color").contains(style)) {
      throw ExitStatus.USAGE.exception(
          "--show-access=%s is not supported: expected text or color", style);
    }
    AccessReport report = new AccessReport(document, user, style.equals("color"));
    report.append(document, "", null);
    return report.text.toString();
  }

  private void append(Element element, String indent, Level inherited) {
    Level level =
        access.mayWrite(cib, element)
            ? Level.WRITABLE
            : access.mayRead(cib, element) ? Level.READABLE : Level.DENIED;
    if (!colored && level != inherited) {
      text.append(inherited == null ? "" : indent + "\n");
      text.append("%svvv---[ %s ]---vvv\n".formatted(indent, level.label));
    }
    String start = indent + (colored ? level.color : "");
    String end = colored ? "\033[0m\n" : "\n";
    String tag = CibWriter.write(element.copyWithoutChildren()).stripTrailing();
    if (element.children().isEmpty()) {
      text.append(start).append(tag).append(end);
      return;
    }
    text.append(start).append(tag, 0, tag.length() - "/>".length()).append(">\n");
    element.children().forEach(child -> append(child, indent + "  ", level));
    text.append(start).append("</").append(element.name()).append('>').append(end);
  }
}
