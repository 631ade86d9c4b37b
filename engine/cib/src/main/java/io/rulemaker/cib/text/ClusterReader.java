package io.rulemaker.cib.text;

import io.rulemaker.cib.CibDocument;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.DisguisedLinks;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.crmsh.AgentProviders;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.crmsh.Script;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.Utf8;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads a cluster from any common format: CIB XML, the output of {@code crm configure show}, or a
 * script of crmsh commands.
 */
public final class ClusterReader {
  /** The maximum number of bytes of whitespace and byte order mark to skip when detecting XML. */
  private static final int MAX_XML_PREFIX_BYTES = 4096;

  /** The maximum size of a crmsh configuration, in bytes. Larger input is rejected. */
  private static final int MAX_TEXT_BYTES = Limit.CRM_TEXT.max();

  /** The cluster status to assume if the input has no status section. */
  public enum Status {
    /** Leave the status empty, as if no node had ever joined. */
    NONE,
    /** Assume that all nodes are members and that no resource is running yet. */
    NODES_UP
  }

  private ClusterReader() {}

  /** Reads a file, plain or compressed. */
  public static Element read(Path file, Status defaultStatus) throws CibException {
    return read(file, defaultStatus, AgentProviders.NONE_INSTALLED, warning -> {});
  }

  /** Reads a file whose crmsh statements may omit the provider of an installed agent. */
  public static Element read(
      Path file, Status defaultStatus, AgentProviders providers, Consumer<String> warnings)
      throws CibException {
    try {
      return CibReader.read(
          file, in -> read(in, file.toString(), defaultStatus, providers, warnings));
    } catch (CibException e) {
      throw DisguisedLinks.isDisguised(file)
          ? new CibException(
              "Cannot read '" + file + "': it is invalid, and " + DisguisedLinks.PROBLEM)
          : e;
    }
  }

  /** Reads a stream to its end without closing it. The name identifies it in error messages. */
  public static Element read(InputStream in, String name, Status defaultStatus)
      throws CibException {
    return read(in, name, defaultStatus, AgentProviders.NONE_INSTALLED, warning -> {});
  }

  /** Reads a stream whose crmsh statements may omit the provider of an installed agent. */
  public static Element read(
      InputStream in,
      String name,
      Status defaultStatus,
      AgentProviders providers,
      Consumer<String> warnings)
      throws CibException {
    try {
      BufferedInputStream plain = new BufferedInputStream(CibReader.decompressed(in));
      if (isEmpty(plain)) {
        throw new CibException(
            "Cannot read '"
                + name
                + "': the file is empty; expected a CIB, or a crmsh configuration");
      }
      Element cib =
          isText(plain)
              ? parseText(text(plain, name), name, providers, warnings)
              : CibReader.read(plain, name);
      return withStatus(cib, defaultStatus);
    } catch (IOException e) {
      throw CibReader.unreadable(name, e);
    }
  }

  /** Parses a cluster from a string in any supported format. */
  public static Element parse(String text, String name, Status defaultStatus) throws CibException {
    return parse(text, name, defaultStatus, warning -> {});
  }

  /** Like {@link #parse(String, String, Status)}, and reports lines that may be lost commands. */
  public static Element parse(
      String text, String name, Status defaultStatus, Consumer<String> warnings)
      throws CibException {
    if (text.stripLeading().startsWith("<")) {
      return withStatus(CibReader.parse(text, name), defaultStatus);
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return read(
        new ByteArrayInputStream(bytes),
        name,
        defaultStatus,
        AgentProviders.NONE_INSTALLED,
        warnings);
  }

  private static Element withStatus(Element cib, Status defaultStatus) {
    if (defaultStatus == Status.NODES_UP) {
      assumeNodesUp(cib);
    }
    return cib;
  }

  /** Adds the status {@link Status#NODES_UP} to a CIB, unless a cluster has ever run with it. */
  public static void assumeNodesUp(Element cib) {
    if (neverRan(cib)) {
      markNodesOnline(cib);
    }
  }

  /** Returns whether a file contains a text configuration rather than XML. */
  public static boolean isText(Path file) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return isText(new BufferedInputStream(CibReader.decompressed(in)));
    }
  }

  private static String text(InputStream in, String name) throws IOException, CibException {
    byte[] bytes = in.readNBytes(MAX_TEXT_BYTES);
    if (in.read() >= 0) {
      throw new CibException(
          "Cannot read '" + name + "': " + Limit.CRM_TEXT.refusal() + "; use CIB XML");
    }
    try {
      return Utf8.decode(bytes);
    } catch (IOException e) {
      throw new CibException("Cannot read '" + name + "': " + e.getMessage(), e);
    }
  }

  private static boolean isEmpty(BufferedInputStream in) throws IOException {
    in.mark(1);
    int first = in.read();
    in.reset();
    return first < 0;
  }

  /** Returns whether the input is a text configuration rather than XML, without consuming it. */
  private static boolean isText(BufferedInputStream in) throws IOException {
    int first = firstSymbol(in);
    return first > ' ' && first != '<';
  }

  /** Returns whether the input begins like an XML document, without consuming it. */
  public static boolean isXml(BufferedInputStream in) throws IOException {
    return firstSymbol(in) == '<';
  }

  private static int firstSymbol(BufferedInputStream in) throws IOException {
    in.mark(MAX_XML_PREFIX_BYTES + 1);
    int first = in.read();
    for (int n = 0; n < MAX_XML_PREFIX_BYTES && (first >= 0 && first <= ' ' || first > 0x7f); n++) {
      first = in.read();
    }
    in.reset();
    return first;
  }

  private static Element parseText(
      String text, String name, AgentProviders providers, Consumer<String> warnings)
      throws CibException {
    Element cib = CibDocument.empty().set("validate-with", SchemaUpgrade.LATEST_SCHEMA);
    Element configuration = cib.child("configuration");
    if (!CrmshLoader.recognizes(text)) {
      throw new CibException(
          "Cannot read '"
              + name
              + "': unrecognized format; expected a CIB in XML, or a crmsh configuration."
              + " Remove any text before the first element or statement, such as a prompt."
              + " A script of pcs commands must be named *.pcs, and cannot be used in a scenario");
    }
    try {
      Script script = Script.parseCluster(text);
      new CrmshLoader(configuration, false, providers).load(script);
      script.warnings().forEach(warning -> warnings.accept(name + ": " + warning));
    } catch (EditException e) {
      throw new CibException(name + ": " + e.getMessage(), e);
    }

    return cib;
  }

  /**
   * Returns whether a CIB has never been used by a running cluster: it has no node state, quorum
   * flag, DC or execution date. Only such a CIB gets an assumed status.
   */
  private static boolean neverRan(Element cib) {
    return cib.getOrCreateChild("status").children("node_state").isEmpty()
        && Stream.of("have-quorum", "dc-uuid", "execution-date").noneMatch(cib::has);
  }

  private static void markNodesOnline(Element cib) {
    cib.set("have-quorum", "1");
    for (Element node :
        cib.getOrCreateChild("configuration").getOrCreateChild("nodes").children("node")) {
      if (!"remote".equals(node.get("type"))) {
        cib.child("status").add(member(node));
      } else if (!isDefinedByResource(cib, node.get("uname", ""))) {
        cib.child("status").add(member(node).set("remote_node", "true").set("executor", "true"));
      }
    }
  }

  /** Returns whether a remote node has a connection or is a guest. Otherwise it is an executor. */
  private static boolean isDefinedByResource(Element cib, String node) {
    return cib.child("configuration").descendants("primitive").stream()
        .anyMatch(
            each ->
                node.equals(each.id())
                    || node.equals(NameValueBlocks.get(each, "meta_attributes", "remote-node")));
  }

  private static Element member(Element node) {
    Element state = new Element("node_state").set("id", node.id()).set("uname", node.get("uname"));
    state.set("in_ccm", "true").set("crmd", "online").set("join", "member");
    return state.set("expected", "member");
  }
}
