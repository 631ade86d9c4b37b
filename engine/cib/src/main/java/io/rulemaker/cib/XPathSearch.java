package io.rulemaker.cib;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathFactoryConfigurationException;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/**
 * Evaluates XPath expressions on a document as it was when this object was created. Results are in
 * document order. The caller must limit the cost of an untrusted expression. Not thread-safe.
 */
public final class XPathSearch {
  private static final String ORIGIN = "origin";

  private final XPathFactory factory = XPathFactory.newDefaultInstance();
  private final Document document;

  public XPathSearch(Element root) {
    try {
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      document = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
    } catch (XPathFactoryConfigurationException | ParserConfigurationException e) {
      // Every JDK supports secure XPath processing and the default DOM parser.
      throw new IllegalStateException(e);
    }
    translate(root, document);
  }

  private void translate(Element element, Node parent) {
    if (element.isComment()) {
      parent.appendChild(document.createComment(element.get("text")));
      return;
    }
    org.w3c.dom.Element node = document.createElement(element.name());
    element.forEachAttribute(node::setAttribute);
    node.setUserData(ORIGIN, element, null);
    parent.appendChild(node);
    element.children().forEach(child -> translate(child, node));
  }

  /** Returns the elements that match an expression. Matches of any other kind are ignored. */
  public List<Element> elements(String path) throws XPathExpressionException {
    return origins(matches(path));
  }

  /** Like {@link #elements}, but an attribute selects its element, and "/" selects the root. */
  public List<Element> owners(String path) throws XPathExpressionException {
    return origins(matches(path).map(XPathSearch::owner));
  }

  private Stream<Node> matches(String path) throws XPathExpressionException {
    NodeList nodes = (NodeList) factory.newXPath().evaluate(path, document, XPathConstants.NODESET);
    return IntStream.range(0, nodes.getLength()).mapToObj(nodes::item);
  }

  private static Node owner(Node node) {
    if (node instanceof Attr attribute) {
      return attribute.getOwnerElement();
    }
    return node instanceof Document whole ? whole.getDocumentElement() : node;
  }

  private static List<Element> origins(Stream<Node> nodes) {
    return nodes
        .filter(org.w3c.dom.Element.class::isInstance)
        .map(node -> (Element) node.getUserData(ORIGIN))
        .distinct()
        .toList();
  }
}
