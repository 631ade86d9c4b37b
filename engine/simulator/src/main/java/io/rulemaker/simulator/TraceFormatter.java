package io.rulemaker.simulator;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.scheduler.Decision;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.StringJoiner;

/**
 * Formats messages compactly for a trace. XML documents are identified by name or version instead
 * of being printed.
 */
public final class TraceFormatter {
  private static final int MAX_LENGTH = 300;

  private TraceFormatter() {}

  public static String of(Object what) {
    String text = text(what);
    return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "…";
  }

  private static String text(Object what) {
    if (what instanceof Element element) {
      if (!element.is("cib")) {
        return "<" + element.name() + (element.id() == null ? "" : " " + element.id()) + ">";
      }
      return "cib %s.%s.%s"
          .formatted(element.get("admin_epoch"), element.get("epoch"), element.get("num_updates"));
    }
    if (what instanceof MemberDocument document) {
      return "document promised=%s writtenIn=%s %s"
          .formatted(document.promised(), document.writtenIn(), text(document.cib()));
    }
    if (what instanceof List<?> list) {
      return list.stream().map(TraceFormatter::text).toList().toString();
    }
    if (what instanceof Decision) {
      return "a decision";
    }
    return what instanceof Record fields ? record(fields) : String.valueOf(what);
  }

  private static String record(Record value) {
    StringJoiner text = new StringJoiner(", ", value.getClass().getSimpleName() + "(", ")");
    try {
      for (RecordComponent part : value.getClass().getRecordComponents()) {
        part.getAccessor().setAccessible(true);
        text.add(part.getName() + "=" + text(part.getAccessor().invoke(value)));
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read the components of " + value.getClass(), e);
    }
    return text.toString();
  }
}
