package io.rulemaker.analysis.report;

import io.rulemaker.analysis.report.HtmlOutline.Span;
import java.util.List;
import java.util.stream.Collectors;

/** The destination of the status: text, in which empty lines separate sections, and XML. */
public final class Page {
  final OutlineWriter text;
  public final XmlNode xml;
  public final Times times;
  private boolean written;

  public Page(OutlineWriter text, XmlNode xml, Times times) {
    this.text = text;
    this.xml = xml;
    this.times = times;
  }

  /** Creates a page of the native commands that has only text. */
  public static Page ofText(OutlineWriter text) {
    return new Page(text, new XmlNode("unused"), Times.UTC);
  }

  /** Creates a page that has only XML, which is added to the given element. */
  public static Page ofXml(XmlNode xml, Times times) {
    return new Page(new OutlineWriter(line -> {}), xml, times);
  }

  /** Begins a section, which the caller ends in {@link #text}. */
  void begin(String title) {
    if (written) {
      text.spacer();
    }
    written = true;
    text.begin(title);
  }

  boolean isHtml() {
    return text instanceof HtmlOutline;
  }

  /** Writes an item that consists of styled parts in HTML, and of their text otherwise. */
  void item(List<Span> spans) {
    if (text instanceof HtmlOutline html) {
      html.item(spans);
    } else {
      text.item(spans.stream().map(Span::text).collect(Collectors.joining()));
    }
  }

  /** Begins the list for a node. */
  void beginNode(String name) {
    text.begin(isHtml() ? name + ":" : "Node: " + name);
  }

  boolean isWritten() {
    return written;
  }

  void setWritten(boolean is) {
    written = is;
  }

  /** Writes a section of lines, unless there are none. */
  public void list(String title, List<String> lines) {
    if (!lines.isEmpty()) {
      begin(title);
      lines.forEach(text::item);
      text.end();
    }
  }
}
