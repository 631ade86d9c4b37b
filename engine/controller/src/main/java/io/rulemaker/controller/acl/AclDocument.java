package io.rulemaker.controller.acl;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathFactoryConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** Finds the elements of a CIB that an ACL permission selects, by ID, tag or XPath. */
final class AclDocument {
  private static final String ORIGIN = "origin";

  /** The maximum length of an XPath expression, in characters. */
  private static final int MAX_LENGTH = 2_000;

  /** The maximum number of descendant steps ({@code //}) in an XPath expression. */
  private static final int MAX_DESCENDANT_STEPS = 4;

  /**
   * Matches text that ends with a step, so that a following slash continues a path. After anything
   * else, such as an operator, a slash starts at the root.
   */
  private static final Pattern ENDS_WITH_STEP =
      Pattern.compile(
          "(?:[\\])]" // a predicate or a group
              + "|[\\[(/@,=|] *\\*" // a wildcard, as opposed to a multiplication
              + "|(?<![\\w.-])(?:\\.|(?!(?:and|or|div|mod)\\z)[A-Za-z_][\\w.-]*+(?<!-)))\\z");

  private final Element cib;
  private Document translated;

  AclDocument(Element cib) {
    this.cib = cib;
  }

  Element root() {
    return cib;
  }

  Collection<Element> named(String id) {
    return all(element -> id.equals(element.id()));
  }

  /** Returns the elements that have the given tag and attribute. A null attribute matches all. */
  Collection<Element> ofType(String tag, String attribute) {
    return all(element -> element.is(tag) && (attribute == null || element.has(attribute)));
  }

  private Collection<Element> all(Predicate<Element> condition) {
    List<Element> found = new ArrayList<>();
    cib.walk(
        element -> {
          if (condition.test(element)) {
            found.add(element);
          }
        });
    return found;
  }

  /** Evaluates an XPath expression; returns the fallback if it is invalid or potentially slow. */
  Collection<Element> at(String path, Collection<Element> fallback) {
    if (!hasLinearCost(path)) {
      return fallback;
    }
    try {
      XPathFactory factory = XPathFactory.newInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      NodeList nodes =
          (NodeList) factory.newXPath().evaluate(path, translated(), XPathConstants.NODESET);
      List<Element> found = new ArrayList<>();
      for (int i = 0; i < nodes.getLength(); i++) {
        if (nodes.item(i).getUserData(ORIGIN) instanceof Element element) {
          found.add(element);
        }
      }
      return found;
    } catch (XPathExpressionException e) {
      return fallback;
    } catch (XPathFactoryConfigurationException | ParserConfigurationException e) {
      // Every JDK supports secure XPath processing and the default DOM parser.
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns whether an expression's evaluation time is at most linear in the document size. This
   * matters because evaluation blocks the leader. Only predicates, parent steps and explicit axes
   * can rescan the whole document for each element.
   */
  static boolean hasLinearCost(String path) {
    if (path.length() > MAX_LENGTH) {
      return false;
    }
    int depth = 0;
    boolean quoted = false;
    char quote = 0;
    int descendantSteps = 0;
    for (int i = 0; i < path.length(); i++) {
      char c = path.charAt(i);
      if (quoted) {
        quoted = c != quote;
      } else if (c == '"' || c == '\'') {
        quoted = true;
        quote = c;
      } else if (c == '[') {
        depth++;
      } else if (c == ']') {
        depth--;
      } else if (path.startsWith("//", i)) {
        descendantSteps++;
        if (depth > 0 || descendantSteps > MAX_DESCENDANT_STEPS) {
          return false;
        }
      } else if (path.startsWith("::", i)
          || path.startsWith("..", i) && !path.startsWith("../@", i)
          || depth > 0 && c == '/' && !continuesPath(path, i)) {
        return false;
      }
    }
    return true;
  }

  private static boolean continuesPath(String path, int slash) {
    return path.startsWith("../@", slash - 2)
        || ENDS_WITH_STEP.matcher(path).region(0, slash).find();
  }

  private Document translated() throws ParserConfigurationException {
    if (translated == null) {
      translated = DocumentBuilderFactory.newInstance().newDocumentBuilder().newDocument();
      translate(cib, translated);
    }
    return translated;
  }

  private void translate(Element element, Node parent) {
    org.w3c.dom.Element node = translated.createElement(element.name());
    element.forEachAttribute(node::setAttribute);
    node.setUserData(ORIGIN, element, null);
    parent.appendChild(node);
    element.children().forEach(child -> translate(child, node));
  }
}
