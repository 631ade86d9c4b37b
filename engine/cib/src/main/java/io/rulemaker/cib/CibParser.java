package io.rulemaker.cib;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.XMLReader;
import org.xml.sax.ext.DefaultHandler2;
import org.xml.sax.ext.Locator2;
import org.xml.sax.helpers.LocatorImpl;

/**
 * Parses one XML document into elements and converts every failure to a one-line error. It uses
 * SAX, because the JDK's StAX parser prints encoding errors to standard error. Text and processing
 * instructions are ignored in a CIB.
 */
@NullMarked
final class CibParser extends DefaultHandler2 {
  private static final String EXPECTED_FORMATS =
      "expected a CIB in XML, plain or compressed with gzip or bzip2";

  private final String name;
  private final @Nullable String rootTag;
  private final StringDeduplicator texts = new StringDeduplicator();
  private Locator position = new LocatorImpl();
  private @Nullable Element root;
  private @Nullable Element open;
  private String initialEncoding = "";
  private int depth;
  private int elements;

  /** Creates a parser. Without a root tag, it accepts any document and keeps comments. */
  CibParser(String name, @Nullable String rootTag) {
    this.rootTag = rootTag;
    this.name = name;
  }

  private XMLReader reader() throws ParserConfigurationException, SAXException {
    XMLReader reader = SAXParserFactory.newDefaultInstance().newSAXParser().getXMLReader();
    reader.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
    reader.setFeature("http://xml.org/sax/features/external-general-entities", false);
    reader.setFeature("http://xml.org/sax/features/external-parameter-entities", false);
    // Keep the limits of Java 17. Those of Java 24 would reject a CIB with many escaped characters.
    reader.setProperty("jdk.xml.maxElementDepth", "0");
    reader.setProperty("jdk.xml.elementAttributeLimit", "10000");
    reader.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
    reader.setProperty("jdk.xml.totalEntitySizeLimit", "50000000");
    reader.setProperty("http://xml.org/sax/properties/lexical-handler", this);
    reader.setContentHandler(this);
    reader.setErrorHandler(this);
    return reader;
  }

  Element parse(InputSource in) throws CibException, IOException {
    try {
      reader().parse(in);
      return Objects.requireNonNull(root);
    } catch (SAXParseException e) {
      throw malformed(e);
    } catch (UnsupportedEncodingException e) {
      throw new CibException(name + ": unknown encoding " + e.getMessage() + "; use UTF-8", e);
    } catch (OutOfMemoryError e) {
      // Release the partial document, which leaves room to report the error.
      root = null;
      open = null;
      long heapMb = Runtime.getRuntime().maxMemory() >> 20;
      String problem = "the document does not fit in the Java heap of " + heapMb + " MB";
      throw new CibException(name + ": " + problem + "; check that it is a CIB, or raise -Xmx", e);
    } catch (SAXException | ParserConfigurationException | RuntimeException e) {
      if (e.getCause() instanceof CibException rejection) {
        throw rejection;
      }
      // The JDK parser throws runtime exceptions on some malformed input.
      String problem = "cannot parse the XML: " + e.getClass().getSimpleName();
      throw new CibException(name + ": " + problem + "; " + EXPECTED_FORMATS, e);
    }
  }

  @Override
  public void setDocumentLocator(Locator locator) {
    position = locator;
  }

  @Override
  public void startDocument() {
    initialEncoding = encoding();
  }

  /** Returns the parser's encoding, which follows the first bytes and then the declaration. */
  private String encoding() {
    return position instanceof Locator2 document
        ? Objects.requireNonNullElse(document.getEncoding(), "")
        : "";
  }

  @Override
  public void startDTD(String root, String publicId, String systemId) throws SAXException {
    throw rejected("document type declarations are not allowed; remove <!DOCTYPE …>");
  }

  @Override
  public void startElement(String uri, String local, String tag, Attributes attributes)
      throws SAXException {
    if (++elements > Limit.CIB_ELEMENTS.max()) {
      throw rejected(Limit.CIB_ELEMENTS.refusal());
    }
    Element element = new Element(tag, namesAndValues(attributes));
    if (open != null) {
      open.add(element);
    } else {
      checkRoot(element);
      root = element;
    }
    open = element;
    if (++depth > CibReader.MAX_DEPTH) {
      throw rejected("elements are nested deeper than " + CibReader.MAX_DEPTH + " levels");
    }
  }

  private void checkRoot(Element element) throws SAXException {
    if (position instanceof Locator2 document && "1.1".equals(document.getXMLVersion())) {
      // XML 1.1 allows names that would be invalid in the XML 1.0 that is stored and replicated.
      throw rejected("XML 1.1 is not supported; declare version=\"1.0\"");
    }
    if (rootTag != null && !element.is(rootTag)) {
      throw rejected("the root element is <%s>; expected <%s>".formatted(element.name(), rootTag));
    }
  }

  @Override
  public void endElement(String uri, String local, String tag) {
    Element closed = Objects.requireNonNull(open);
    closed.trimChildren();
    open = closed.parent();
    depth--;
  }

  @Override
  public void comment(char[] text, int start, int length) {
    if (rootTag == null && open != null) {
      open.add(Element.comment(new String(text, start, length)));
    }
  }

  private String[] namesAndValues(Attributes attributes) throws SAXException {
    String[] pairs = new String[2 * attributes.getLength()];
    boolean prefixed = false;
    for (int i = 0; i < attributes.getLength(); i++) {
      String written = attributes.getQName(i);
      int colon = written.indexOf(':', 1);
      pairs[2 * i] = colon < 0 ? written : written.substring(colon + 1).intern();
      pairs[2 * i + 1] = texts.of(attributes.getValue(i));
      prefixed |= colon >= 0;
    }
    if (prefixed) {
      requireValidNames(pairs);
    }
    return pairs;
  }

  /** Namespace prefixes are dropped, which must not leave names that cannot be written as XML. */
  private void requireValidNames(String[] pairs) throws SAXException {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < pairs.length; i += 2) {
      if (!pairs[i].matches(":?[\\p{L}_][^:]*")) {
        throw rejected("invalid attribute name '" + oneLine(pairs[i]) + "' after a prefix");
      }
      if (!names.add(pairs[i])) {
        throw rejected("attribute '" + oneLine(pairs[i]) + "' occurs twice; remove one");
      }
    }
  }

  private SAXException rejected(String problem) {
    return new SAXException(
        new CibException(at(position.getLineNumber(), position.getColumnNumber()) + problem));
  }

  private CibException malformed(SAXParseException e) {
    String declared = encoding().toUpperCase(Locale.ROOT);
    if (root == null
        && !declared.isEmpty()
        && initialEncoding.startsWith("UTF-16") != declared.startsWith("UTF-16")) {
      return new CibException(
          "%s: the file is saved as %s, but its XML declaration specifies %s; save it as UTF-8, and declare encoding=\"UTF-8\""
              .formatted(name, initialEncoding, declared),
          e);
    }
    String problem =
        e.getException() instanceof CharConversionException
            ? "invalid bytes for the document's encoding; save the file as UTF-8, or name its"
                + " encoding in <?xml version=\"1.0\" encoding=\"…\"?>"
            : "malformed XML ("
                + oneLine(String.valueOf(e.getMessage()))
                + "); "
                + EXPECTED_FORMATS;
    return new CibException(at(e.getLineNumber(), e.getColumnNumber()) + problem, e);
  }

  private static String oneLine(String text) {
    String line = text.replaceAll("\\s+", " ").strip();
    return line.length() > 200 ? line.substring(0, 200) + "…" : line;
  }

  private String at(int line, int column) {
    return line < 1 ? name + ": " : name + ":" + line + ":" + column + ": ";
  }
}
