package io.rulemaker.tools.status;

import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.tools.common.Times;
import io.rulemaker.tools.common.XmlNode;
import java.util.List;

/** The destination of the status: text, in which empty lines separate sections, and XML. */
public final class Page {
  final OutlineWriter text;
  final XmlNode xml;
  final Times times;
  private boolean written;

  public Page(OutlineWriter text, XmlNode xml, Times times) {
    this.text = text;
    this.xml = xml;
    this.times = times;
  }

  /** Begins a section, which the caller ends in {@link #text}. */
  void begin(String title) {
    if (written) {
      text.spacer();
    }
    written = true;
    text.begin(title);
  }

  boolean isWritten() {
    return written;
  }

  void setWritten(boolean is) {
    written = is;
  }

  /** Writes a section of lines, unless there are none. */
  void list(String title, List<String> lines) {
    if (!lines.isEmpty()) {
      begin(title);
      lines.forEach(text::item);
      text.end();
    }
  }
}
