package io.rulemaker.scenarios.virtual;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.scheduler.Decision;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;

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
      return element.is("cib")
          ? "cib "
              + element.get("admin_epoch")
              + "."
              + element.get("epoch")
              + "."
              + element.get("num_updates")
          : "<" + element.name() + (element.id() == null ? "" : " " + element.id()) + ">";
    }
    if (what instanceof MemberDocument document) {
      return "document promised="
          + document.promised()
          + " writtenIn="
          + document.writtenIn()
          + " "
          + text(document.cib());
    }
    if (what instanceof List<?> list) {
      List<String> parts = new ArrayList<>();
      list.forEach(item -> parts.add(text(item)));
      return parts.toString();
    }
    if (what instanceof Decision) {
      return "a decision";
    }
    return what instanceof Record fields ? record(fields) : String.valueOf(what);
  }

  private static String record(Record what) {
    StringBuilder text = new StringBuilder(what.getClass().getSimpleName()).append('(');
    try {
      String separator = "";
      for (RecordComponent part : what.getClass().getRecordComponents()) {
        part.getAccessor().setAccessible(true);
        text.append(separator).append(part.getName()).append('=');
        text.append(text(part.getAccessor().invoke(what)));
        separator = ", ";
      }
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("a record hides its parts: " + what.getClass(), e);
    }
    return text.append(')').toString();
  }
}
