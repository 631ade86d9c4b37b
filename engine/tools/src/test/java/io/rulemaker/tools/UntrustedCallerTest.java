package io.rulemaker.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.tools.common.CallingProcess;
import io.rulemaker.tools.common.Invocation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** Tests what the tools refuse to do inside the node service. */
class UntrustedCallerTest implements CallingProcess {
  private final LiveCalls live = new LiveCalls();
  private final Map<String, String> environment = new HashMap<>();
  private final StringBuilder printed = new StringBuilder();
  private byte[] input = live.cluster.text().getBytes(UTF_8);

  private static final class StartedOver extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @Test
  void evaluatesRegularExpressionInCallersProcess() {
    assertStartsOver("crm_attribute -G -P (.*)*x");
  }

  @Test
  void evaluatesNestedScansInTheCallersProcess() {
    for (String operator : List.of("<", "+", "-", "*", "or", "=\t")) {
      assertStartsOver("cibadmin -Q -A //*[1" + operator + "/*/*]");
    }
    assertEquals(0, run("cibadmin -Q -A //*[*/nvpair/@name][./*/*][instance_attributes/nvpair]"));
  }

  @Test
  void comparesDocumentsInTheCallersProcess() {
    assertStartsOver("crm_diff -O <a/> -N <b/>");
  }

  @Test
  void interpretsACibFileInTheCallersProcess() {
    assertStartsOver("crm_mon -x cib.xml");
    environment.put("CIB_file", "cib.xml");
    assertStartsOver("crm_resource --list");
  }

  @Test
  void listsAgentsInTheServiceButDoesNotRunFenceAgentsThere() {
    assertEquals(0, run("crm_resource --list-standards"));
    assertStartsOver("crm_resource --show-metadata stonith:fence_ipmilan");
    assertStartsOver("stonith_admin --query power");
  }

  @Test
  void validatesInTheCallersProcess() {
    assertStartsOver("crm_verify --xml-pipe");
    assertStartsOver("crm_resource --validate --class ocf --provider heartbeat --agent Dummy");
  }

  @Test
  void decompressesOnlyInTheCallersProcess() throws IOException {
    assertStartsOver("cibadmin -5 -x cib.bz2");
    assertStartsOver("crm_diff -o cib.xml -n cib.gz");
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(input);
    }
    input = compressed.toByteArray();
    assertEquals(78, run("cibadmin -5 -p"));
    assertEquals("Couldn't parse input from STDIN.\n", printed.toString());
  }

  @Test
  void refusesToActForAUserWhoseAclsWouldNotApply() {
    environment.put("CIB_user", "alice");
    assertEquals(0, run("crm_attribute -n enable-acl -v true"));

    assertEquals(3, run("crm_attribute -n marker -v 1"));
    assertTrue(printed.toString().contains("CIB_user"), printed.toString());
    assertFalse(CibWriter.write(live.cluster.cib).contains("marker"));

    environment.put("CIB_user", "hacluster");
    assertEquals(0, run("crm_attribute -n marker -v 1"));
    assertTrue(CibWriter.write(live.cluster.cib).contains("marker"));
  }

  private void assertStartsOver(String line) {
    printed.setLength(0);
    assertThrows(StartedOver.class, () -> run(line), line);
    assertEquals("", printed.toString());
  }

  private int run(String line) {
    List<String> words = List.of(line.split(" "));
    return Tools.run(new Invocation(words.get(0), words.subList(1, words.size()), this, live));
  }

  @Override
  public Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name));
  }

  @Override
  public byte[] readFile(String path) {
    return readStandardInput();
  }

  @Override
  public byte[] readStandardInput() {
    return input.clone();
  }

  @Override
  public void writeFile(String path, byte[] content) {
    throw new AssertionError("wrote " + path);
  }

  @Override
  public void print(String text) {
    printed.append(text);
  }

  @Override
  public void printError(String text) {
    printed.append(text);
  }

  @Override
  public Path requireOwnProcess() {
    throw new StartedOver();
  }
}
