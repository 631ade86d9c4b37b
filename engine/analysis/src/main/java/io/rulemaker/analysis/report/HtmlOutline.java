package io.rulemaker.analysis.report;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Collects nested lists as the body of an HTML page, with the line breaks that Pacemaker writes.
 */
public final class HtmlOutline extends OutlineWriter {
  private final Tag body = new Tag("body");

  /** The body, followed by the lists that are open. */
  private final Deque<Tag> open = new ArrayDeque<>(List.of(body));

  /** A part of an item. The style is a CSS class, or null. */
  record Span(String style, String text) {
    static Span plain(String text) {
      return new Span(null, text);
    }

    static Span bold(String text) {
      return new Span("bold", text);
    }
  }

  /** An element, which has either text or children. */
  private record Tag(String name, String style, String text, List<Tag> children) {
    Tag(String name) {
      this(name, null, "", new ArrayList<>());
    }

    Tag add(String child) {
      children.add(new Tag(child));
      return children.get(children.size() - 1);
    }

    void add(String child, String childStyle, String content) {
      children.add(new Tag(child, childStyle, content, List.of()));
    }

    void write(StringBuilder out) {
      String edge = children.size() > 1 ? "\n" : "";
      out.append('<').append(name).append(style == null ? ">" : " class=\"" + style + "\">");
      out.append(edge).append(XmlNode.escape(text));
      for (int i = 0; i < children.size(); i++) {
        children.get(i).write(out);
        out.append(i + 1 < children.size() && !children.get(i).name.equals("span") ? "\n" : "");
      }
      out.append(edge).append("</").append(name).append('>');
    }
  }

  public HtmlOutline() {
    super(line -> {});
  }

  @Override
  public void begin(String title) {
    Tag parent = open.size() == 1 ? body : open.getLast().add("li");
    parent.add(parent == body ? "h2" : "h3", null, title);
    open.add(parent.add("ul"));
  }

  /** Begins a list that has the previous item as its title. */
  @Override
  public void begin() {
    List<Tag> items = open.getLast().children;
    begin(items.isEmpty() ? "" : items.remove(items.size() - 1).text);
  }

  /** Opens an item, to which further items can be added until {@link #end} is called. */
  void beginItem(List<Span> spans) {
    Tag item = open.getLast().add("li");
    spans.forEach(span -> item.add("span", span.style, span.text));
    open.add(item);
  }

  @Override
  public void end() {
    open.removeLast();
  }

  @Override
  public void item(String text) {
    open.getLast().add("li", null, text);
  }

  @Override
  public void item(String name, String text) {
    item(List.of(Span.bold(name + ": "), Span.plain(text)));
  }

  void item(List<Span> spans) {
    beginItem(spans);
    end();
  }

  /** Returns the {@code body} element. */
  @Override
  public String toString() {
    StringBuilder out = new StringBuilder();
    body.write(out);
    return out.toString();
  }
}
