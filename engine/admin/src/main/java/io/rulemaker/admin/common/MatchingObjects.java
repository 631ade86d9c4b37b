package io.rulemaker.admin.common;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Attr;
import org.w3c.dom.Comment;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** Selects CIB elements as {@code cibadmin} does: by XPath, or by tag and attributes. */
public final class MatchingObjects {
  private MatchingObjects() {}

  /**
   * Returns the elements at or below the root that match an XPath, in document order. A matching
   * attribute selects its element, and "/" selects the root.
   */
  public static List<Element> findOwners(Element root, String path) throws EditException {
    try {
      Document document =
          DocumentBuilderFactory.newDefaultInstance()
              .newDocumentBuilder()
              .parse(new InputSource(new StringReader(CibWriter.write(root))));
      NodeList found =
          (NodeList)
              XPathFactory.newDefaultInstance()
                  .newXPath()
                  .evaluate(path, document, XPathConstants.NODESET);
      List<Element> elements = new ArrayList<>();
      for (int i = 0; i < found.getLength(); i++) {
        if (owner(found.item(i)) instanceof org.w3c.dom.Element element) {
          elements.add(counterpart(root, element));
        }
      }
      return elements.stream().distinct().toList();
    } catch (XPathExpressionException e) {
      throw new EditException("Invalid XPath expression '" + path + "'.");
    } catch (ParserConfigurationException | SAXException | IOException e) {
      throw new IllegalStateException("Cannot parse the serialized CIB: " + e, e);
    }
  }

  private static Node owner(Node node) {
    if (node instanceof Attr attribute) {
      return attribute.getOwnerElement();
    }
    return node instanceof Document document ? document.getDocumentElement() : node;
  }

  /** Returns the CIB element at the same position in the tree as the given DOM element. */
  private static Element counterpart(Element root, org.w3c.dom.Element element) {
    if (!(element.getParentNode() instanceof org.w3c.dom.Element parent)) {
      return root;
    }
    int position = 0;
    for (Node n = element.getPreviousSibling(); n != null; n = n.getPreviousSibling()) {
      position += n instanceof org.w3c.dom.Element || n instanceof Comment ? 1 : 0;
    }
    return counterpart(root, parent).children().get(position);
  }

  /** Returns the elements under the root with the tag and all attributes of {@code wanted}. */
  public static List<Element> like(Element root, Element wanted) {
    List<Element> found = new ArrayList<>();
    root.walk(
        element -> {
          boolean[] same = {element.is(wanted.name())};
          wanted.forEachAttribute((name, value) -> same[0] &= value.equals(element.get(name)));
          if (same[0]) {
            found.add(element);
          }
        });
    return found;
  }
}
