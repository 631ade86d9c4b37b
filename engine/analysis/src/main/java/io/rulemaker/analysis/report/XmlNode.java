package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An element of XML output. Unlike an element of the CIB, it can contain text. */
public final class XmlNode {
  private final String name;
  private final Map<String, String> attributes = new LinkedHashMap<>();
  private final List<XmlNode> children = new ArrayList<>();
  private String content;

  public XmlNode(String name) {
    this.name = name;
  }

  /** Returns a deep copy of a CIB element. */
  public static XmlNode of(Element element) {
    XmlNode node = new XmlNode(element.name());
    element.forEachAttribute(node::set);
    element.children().forEach(child -> node.add(of(child)));
    return node;
  }

  /** Returns a deep copy without the text. */
  public Element toElement() {
    Element element = new Element(name);
    attributes.forEach(element::set);
    children.forEach(child -> element.add(child.toElement()));
    return element;
  }

  /** Sets an attribute unless the value is null, and returns this element. */
  public XmlNode set(String attribute, Object value) {
    if (value != null) {
      attributes.put(attribute, value.toString());
    }
    return this;
  }

  /** Appends a child and returns it. */
  public XmlNode add(String childName) {
    return add(new XmlNode(childName));
  }

  /** Appends a child and returns it. */
  public XmlNode add(XmlNode child) {
    children.add(child);
    return child;
  }

  /** Returns the children with a name. */
  public Stream<XmlNode> children(String childName) {
    return children.stream().filter(child -> child.name.equals(childName));
  }

  /** Sets the text of an element without children, and returns this element. */
  public XmlNode text(String text) {
    content = escape(text);
    return this;
  }

  /** Like {@link #text}, but writes a CDATA section. */
  public XmlNode cdata(String text) {
    content = "<![CDATA[" + text.replace("]]>", "]]]]><![CDATA[>") + "]]>";
    return this;
  }

  /** Returns the element as indented XML that ends with a line break. */
  @Override
  public String toString() {
    StringBuilder out = new StringBuilder();
    write(out, "");
    return out.toString();
  }

  private void write(StringBuilder out, String indent) {
    out.append(indent).append('<').append(name);
    attributes.forEach(
        (attribute, value) ->
            out.append(' ').append(attribute).append("=\"").append(quote(value)).append('"'));
    if (content != null) {
      out.append('>').append(content);
    } else if (children.isEmpty()) {
      out.append("/>\n");
      return;
    } else {
      out.append(">\n");
      children.forEach(child -> child.write(out, indent + "  "));
      out.append(indent);
    }
    out.append("</").append(name).append(">\n");
  }

  /** Escapes text for the content of an element. */
  public static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  /** Escapes text for the value of an attribute. */
  public static String quote(String value) {
    return escape(value).replace("\"", "&quot;").replace("\n", "&#10;").replace("\t", "&#9;");
  }
}
