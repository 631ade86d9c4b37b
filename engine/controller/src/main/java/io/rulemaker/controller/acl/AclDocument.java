package io.rulemaker.controller.acl;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.XPathSearch;
import java.util.Collection;
import java.util.regex.Pattern;
import javax.xml.xpath.XPathExpressionException;
import org.jspecify.annotations.Nullable;

/** Finds the elements of a CIB that an ACL permission selects, by ID, tag or XPath. */
final class AclDocument {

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
  private @Nullable XPathSearch search;

  AclDocument(Element cib) {
    this.cib = cib;
  }

  Element root() {
    return cib;
  }

  Collection<Element> named(String id) {
    return cib.findAll(element -> id.equals(element.id()));
  }

  /** Returns the elements that have the given tag and attribute. A null attribute matches all. */
  Collection<Element> ofType(String tag, @Nullable String attribute) {
    return cib.findAll(element -> element.is(tag) && (attribute == null || element.has(attribute)));
  }

  /** Evaluates an XPath expression; returns the fallback if it is invalid or potentially slow. */
  Collection<Element> at(String path, Collection<Element> fallback) {
    if (!hasLinearCost(path)) {
      return fallback;
    }
    if (search == null) {
      search = new XPathSearch(cib);
    }
    try {
      return search.elements(path);
    } catch (XPathExpressionException e) {
      return fallback;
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
}
