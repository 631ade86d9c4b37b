package io.rulemaker.agents.metadata;

import java.io.IOException;
import java.io.StringReader;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Parses the metadata XML that an agent printed, without fetching its DTD. Output before the XML,
 * such as interpreter warnings, is skipped.
 */
public final class MetadataReader {
  private static final Set<String> TRUE = Set.of("1", "true", "yes", "on");

  private MetadataReader() {}

  /**
   * Parses agent metadata.
   *
   * @param agent the agent name, for error messages
   * @param text the agent's output
   * @throws MetadataException if the output contains no well-formed metadata
   */
  public static AgentMetadata read(String agent, String text) throws MetadataException {
    int declaration = text.indexOf("<?xml");
    int start = declaration >= 0 ? declaration : text.indexOf("<resource-agent");
    int end = text.lastIndexOf("</resource-agent>");
    if (start < 0 || end < start) {
      throw new MetadataException(
          "agent '" + agent + "' printed no meta-data; check that it is a resource agent");
    }
    try {
      return agent(parse(text.substring(start, end + "</resource-agent>".length())));
    } catch (SAXParseException e) {
      throw new MetadataException(
          "the meta-data of agent '" + agent + "' has invalid XML on line " + e.getLineNumber(), e);
    } catch (SAXException | IOException | ParserConfigurationException e) {
      throw new MetadataException("cannot parse the meta-data of agent '" + agent + "': " + e, e);
    }
  }

  private static Element parse(String xml)
      throws SAXException, IOException, ParserConfigurationException {
    DocumentBuilder builder = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
    // Never fetch the DTD or any other external entity.
    builder.setEntityResolver((publicId, systemId) -> new InputSource(new StringReader("")));
    builder.setErrorHandler(new DefaultHandler()); // Throw parse errors instead of printing them.
    return builder.parse(new InputSource(new StringReader(xml))).getDocumentElement();
  }

  private static AgentMetadata agent(Element root) {
    return new AgentMetadata(
        root.getAttribute("name"),
        root.getAttribute("version"),
        childText(root, "shortdesc", root.getAttribute("shortdesc")),
        childText(root, "longdesc", ""),
        descendants(root, "parameter").map(MetadataReader::parameter).toList(),
        descendants(root, "action").map(MetadataReader::action).toList());
  }

  private static AgentMetadata.Parameter parameter(Element xml) {
    String name = xml.getAttribute("name");
    Optional<Element> content = descendants(xml, "content").reduce((first, last) -> last);
    return new AgentMetadata.Parameter(
        name,
        content.map(each -> attribute(each, "type", null)).orElse("string"),
        content.map(each -> attribute(each, "default", null)).orElse(null),
        flag(xml, "required"),
        flag(xml, "reloadable"),
        flag(xml, "private"),
        flag(xml, "deprecated") || descendants(xml, "deprecated").findAny().isPresent(),
        attribute(xml, "obsoletes", null),
        childText(xml, "shortdesc", ""),
        childText(xml, "longdesc", ""));
  }

  private static AgentMetadata.Operation action(Element xml) {
    return new AgentMetadata.Operation(
        xml.getAttribute("name"),
        attribute(xml, "role", null),
        attribute(xml, "timeout", null),
        attribute(xml, "interval", null),
        flag(xml, "on_target"),
        flag(xml, "automatic") || flag(xml, "required"));
  }

  private static Stream<Element> descendants(Element parent, String tag) {
    NodeList nodes = parent.getElementsByTagName(tag);
    return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
  }

  /** Returns the text of the last child with the given tag, or {@code absent} if there is none. */
  private static String childText(Element parent, String tag, String absent) {
    return descendants(parent, tag)
        .filter(element -> element.getParentNode() == parent)
        .reduce((first, last) -> last)
        .map(element -> element.getTextContent().strip())
        .orElse(absent);
  }

  private static String attribute(Element xml, String name, String absent) {
    return xml.hasAttribute(name) ? xml.getAttribute(name) : absent;
  }

  private static boolean flag(Element xml, String name) {
    return TRUE.contains(xml.getAttribute(name).toLowerCase(Locale.ROOT));
  }
}
