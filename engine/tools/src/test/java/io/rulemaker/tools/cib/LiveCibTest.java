package io.rulemaker.tools.cib;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.tools.Tools;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.LiveCluster;
import io.rulemaker.tools.common.LocalProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code cibadmin} and {@code crm_shadow} do to a running cluster. */
class LiveCibTest implements LiveCluster {
  private static final String BAN = "<rsc_location id='ban' rsc='db' node='n2' score='-INFINITY'/>";

  private final FakeCluster cluster = new FakeCluster();
  private final Map<String, String> environment = new HashMap<>(Map.of("CIB_shadow_dir", "."));

  private Analyzer analyzer = Analyzer.IN_PROCESS;
  private String errors;

  @TempDir Path directory;

  @Test
  void createsAndDeletesAConstraint() {
    run(0, "cibadmin", "-C", "-o", "constraints", "-X", BAN);
    assertTrue(contains("id=\"ban\""));

    run(108, "cibadmin", "-C", "-o", "constraints", "-X", BAN);
    run(0, "cibadmin", "-D", "-X", "<rsc_location rsc='db' id='ban'/>");
    assertFalse(contains("id=\"ban\""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--upgrade --force", "--replace --xml-file upgraded.xml"})
  void keepsAdoptedSchemaUntilUpgrade(String upgrade) throws IOException {
    cluster.cib.child("configuration").set(CibSchema.ADOPTED, "pacemaker-3.7");
    run(0, "cibadmin", "-C", "-o", "constraints", "-X", BAN);
    run(0, "crm_verify", "-L");
    String cib = run(0, "cibadmin", "-Q");
    assertTrue(cib.contains("\"pacemaker-3.7\"") && cib.contains("<configuration>"), cib);

    Files.writeString(
        directory.resolve("upgraded.xml"), cib.replace("pacemaker-3.7", CibSchema.LATEST));
    run(0, "cibadmin", upgrade.split(" "));
    assertTrue(run(0, "cibadmin", "-Q").contains(CibSchema.LATEST));
  }

  @Test
  void queriedCibIsValidInputForOtherTools() throws IOException {
    cluster.cib.set("node-records", "n1,MAY_RUN,i1,,").set("update-reason", "Loaded site.crm");
    cluster.cib.child("configuration").add(new Element("integrations")).add("integration", "mail");

    Files.writeString(directory.resolve("cib.xml"), run(0, "cibadmin", "-Q"));
    run(0, "crm_verify", "-L");
    run(0, "crm_simulate", "-L", "-S", "-O", "simulated.xml");
    run(0, "cibadmin", "-C", "-o", "constraints", "-X", BAN);

    assertTrue(contains("<integration id=\"mail\""));
    for (String file : List.of("cib.xml", "simulated.xml")) {
      environment.put("CIB_file", file);
      assertTrue(run(0, "crm_mon", "--as-xml").contains("id=\"db\""));
    }
  }

  @Test
  void neverChangesTheConsoleSection() {
    String stale = "<console><user id='u' name='mallory' role='operator'/></console>";
    String cib = run(0, "cibadmin", "-Q").replace("</configuration>", stale + "</configuration>");
    cluster.cib.child("configuration").add(new Element("console")).add("user", "alice");

    run(3, "cibadmin", "-R", "-X", cib);
    run(0, "cibadmin", "--erase", "--force");

    assertTrue(contains("alice"));
    assertFalse(contains("mallory"));
  }

  @Test
  void rejectsAReplacementThatWouldDiscardANewerChange() {
    String edited = run(0, "cibadmin", "-Q").replace("10.0.0.1", "10.0.0.2");
    run(0, "cibadmin", "-C", "-o", "constraints", "-X", BAN);

    run(103, "cibadmin", "-R", "-X", edited);

    assertTrue(contains("id=\"ban\""));
    assertFalse(contains("10.0.0.2"));
  }

  @Test
  void acceptsAReplacementAfterAStatusUpdate() {
    String edited = run(0, "cibadmin", "-Q").replace("10.0.0.1", "10.0.0.2");
    cluster.cib.set("num_updates", "99");

    run(0, "cibadmin", "-R", "-X", edited);

    assertTrue(contains("10.0.0.2"));
  }

  @Test
  void mergesAnUnversionedPatchWithANewerChange() {
    String original = run(0, "cibadmin", "-Q");
    String edited = original.replace("10.0.0.1", "10.0.0.2").replace("epoch=\"5\"", "epoch=\"6\"");
    String versioned = run(1, "crm_diff", "-O", original, "-N", edited);
    String unversioned = run(1, "crm_diff", "-u", "-O", original, "-N", edited);
    run(0, "cibadmin", "-C", "-o", "constraints", "-X", BAN);

    run(103, "cibadmin", "-P", "-X", versioned);
    assertFalse(contains("10.0.0.2"));

    run(0, "cibadmin", "-P", "-X", unversioned);
    assertTrue(contains("10.0.0.2"));
    assertTrue(contains("id=\"ban\""));
  }

  @Test
  void rejectsAPatchInFormat1() {
    String original = run(0, "cibadmin", "-Q").replaceAll(" crm_feature_set=\"[^\"]*\"", "");
    String edited = original.replace("10.0.0.1", "10.0.0.2");

    run(3, "cibadmin", "-P", "-X", run(1, "crm_diff", "-u", "-O", original, "-N", edited));

    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void rejectsChangesThatItCannotApply() {
    String before = CibWriter.write(cluster.cib);

    run(78, "cibadmin", "-D", "-X", "<primitive id='db'/>"); // A constraint refers to it.
    run(3, "cibadmin", "-D", "-X", "<node_state id='1'/>");
    run(3, "cibadmin", "-M", "-X", "<cib have-quorum='0'/>");
    run(103, "cibadmin", "-M", "-X", "<cib epoch='1'/>");
    run(78, "cibadmin", "-D", "-X", "<constraints/>");

    assertEquals(before, CibWriter.write(cluster.cib));
  }

  @Test
  void rejectsAReplacementOrPatchThatEditsTheStatus() {
    String original = run(0, "cibadmin", "-Q");
    String edited = original.replace("10.0.0.1", "10.0.0.2").replace("\"online\"", "\"offline\"");

    run(3, "cibadmin", "-R", "-X", edited);
    run(3, "cibadmin", "-P", "-X", run(1, "crm_diff", "-u", "-O", original, "-N", edited));
    StatusDocument.ticketState(cluster.cib.set("num_updates", "4").child("status"), "T");
    run(3, "cibadmin", "-R", "-X", original);

    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void raisesTheVersionOnRequest() {
    run(0, "cibadmin", "-M", "-X", "<cib admin_epoch='admin_epoch++'/>");
    assertEquals("1.6", CibVersion.of(cluster.cib).configuration());

    run(0, "cibadmin", "--bump");
    assertEquals("1.7", CibVersion.of(cluster.cib).configuration());
  }

  @Test
  void setsTransientAttributesBeforeAConfigurationChangeAndRemovesThemAfterIt() {
    String original = run(0, "cibadmin", "-Q");
    String edited =
        original.replace("10.0.0.1", "10.0.0.2").replace("name=\"pingd\"", "name=\"standby\"");

    run(0, "cibadmin", "-P", "-X", run(1, "crm_diff", "-u", "-O", original, "-N", edited));

    assertEquals(3, cluster.receivedCommands.size());
    assertEquals(attribute("n1", "standby", "100"), cluster.receivedCommands.get(0));
    assertEquals(attribute("n1", "pingd", null), cluster.receivedCommands.get(2));
    assertTrue(contains("10.0.0.2"));
  }

  @Test
  void createsTheFirstTransientAttributeOfANode() {
    String patch =
        """
        <diff format="2">
          <change operation="create" path="/cib/status/node_state[@id='2']" position="0">
            <transient_attributes id="t"><instance_attributes id="t-set">
              <nvpair id="t-standby" name="standby" value="on"/>
            </instance_attributes></transient_attributes>
          </change>
        </diff>""";

    run(0, "cibadmin", "-P", "-X", patch);

    assertEquals(List.of(attribute("n2", "standby", "on")), cluster.receivedCommands);
  }

  private static Command attribute(String node, String name, String value) {
    return new Command.SubmitEvent(new Event.AttributeChanged(node, name, value));
  }

  @Test
  void writeThroughEitherNameOfAnOptionTakesEffect() {
    String alias =
        "<cluster_property_set id='cib-bootstrap-options'>"
            + "<nvpair id='new' name='fencing-enabled' value='true'/></cluster_property_set>";

    run(0, "cibadmin", "-M", "-X", alias);
    assertEquals("true\n", run(0, "crm_attribute", "-q", "-G", "-n", "stonith-enabled"));

    run(0, "crm_attribute", "-n", "stonith-enabled", "-v", "false");
    assertFalse(ClusterProperties.of(cluster.cib, 0).fencingEnabled());
  }

  @Test
  void rejectsWhatVerifyReportsAsAnError() {
    String before = cluster.text();
    String recurringStart =
        "<primitive id='x' class='lsb' type='x'><operations>"
            + "<op id='x-start' name='start' interval='60s'/></operations></primitive>";

    run(78, "cibadmin", "-C", "-o", "resources", "-X", recurringStart);
    assertTrue(errors.contains("operation 'start' cannot recur"), errors);
    run(78, "crm_resource", "-r", "db", "-m", "-p", "restart-type", "-v", "restart");
    assertTrue(errors.contains("'restart-type' has no effect"), errors);
    run(78, "crm_attribute", "-n", "no-quorum-policy", "-v", "never");
    assertTrue(errors.contains("no-quorum-policy 'never' is invalid"), errors);

    assertEquals(before, cluster.text());
  }

  @Test
  void warnsAboutAMisspelledOption() {
    run(0, "crm_resource", "-r", "db", "-m", "-p", "target_role", "-v", "Stopped");

    assertTrue(errors.contains("did you mean target-role?"), errors);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crm_attribute -n stonith-enabled -v true",
        "crm_attribute -n no-quorum-policy -v suicide",
        "crm_resource -r db -m -p target-role -v Promoted",
        "cibadmin -C -o constraints -X <rsc_order id='o' first='apache' then='vip'/>",
        "cibadmin -C -o constraints -X <rsc_order id='o' first='db' first-action='promote'"
            + " then='web' then-action='start'/>",
        "cibadmin -C -o configuration -X <fencing-topology><fencing-level id='f' target='n1'"
            + " index='1' devices='ipmi'/></fencing-topology>"
      })
  void acceptsAnErrorThatALaterCallCanResolveAndReportsIt(String line) {
    List<String> words = List.of(line.split(" (?![^<]*>)"));

    run(0, words.get(0), words.subList(1, words.size()).toArray(String[]::new));

    assertTrue(errors.contains(": error: "), errors);
    run(78, "crm_verify", "-L");
  }

  @Test
  void appliesAChangeIfNoWorkerCanValidateIt() {
    analyzer =
        new Analyzer() {
          @Override
          public <R> R run(Analysis<R> analysis) {
            throw AdminException.Kind.TRY_AGAIN.exception("busy");
          }
        };

    run(0, "cibadmin", "-C", "-o", "constraints", "-X", BAN);

    assertTrue(contains("id=\"ban\""));
    assertTrue(errors.contains("the change was not validated: busy"), errors);
  }

  @ParameterizedTest
  @CsvSource({"is-managed, x", "resource-stickiness, much", "remote-node, guest", "ordered, x"})
  void onlyADraftMayHaveAnErrorThatPacemakerAccepts(String name, String value) {
    run(0, "crm_shadow", "--batch", "--create", "next");
    environment.put("CIB_shadow", "next");
    run(0, "crm_resource", "-r", "db", "-m", "-p", name, "-v", value);

    run(0, "crm_verify", "-LV");
    run(78, "crm_verify", "-V", "-x", "shadow.next");
    assertTrue(errors.contains(name), errors);
    run(78, "crm_shadow", "--commit", "next", "--force");
    assertFalse(contains(name));
  }

  @Test
  void reportsWhyAShadowCopyCannotBeWritten() {
    environment.put("CIB_shadow_dir", "missing");

    run(73, "crm_shadow", "--batch", "--create", "next");

    assertTrue(errors.contains("shadow.next': no such file or directory"), errors);
  }

  @Test
  @Timeout(60)
  void stopsWaitingForAReplyAfterTheTimeout() {
    cluster.meanwhile =
        () -> {
          while (!Thread.interrupted()) {
            LockSupport.park();
          }
        };

    run(124, "cibadmin", "--timeout=1", "-C", "-o", "constraints", "-X", BAN);
  }

  @Test
  void appliesAShadowCopyOnlyWhenItIsCommitted() {
    run(0, "crm_shadow", "--batch", "--create", "next");
    environment.put("CIB_shadow", "next");
    run(0, "cibadmin", "-C", "-o", "constraints", "-X", BAN);
    assertFalse(contains("id=\"ban\""));

    run(0, "crm_shadow", "--commit", "next", "--force");

    assertTrue(contains("id=\"ban\""));
  }

  private boolean contains(String text) {
    return CibWriter.write(cluster.cib).contains(text);
  }

  private String run(int exitCode, String tool, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    LocalProcess process =
        new LocalProcess(
            directory,
            environment,
            InputStream.nullInputStream(),
            new PrintStream(out),
            new PrintStream(err));
    assertEquals(
        exitCode,
        Tools.run(new Invocation(tool, List.of(arguments), process, this)),
        () -> err.toString(UTF_8));
    errors = err.toString(UTF_8);
    return out.toString(UTF_8);
  }

  @Override
  public Admin admin() {
    return new Admin(cluster, Caller.local(), analyzer);
  }

  @Override
  public String localNode() {
    return "n1";
  }
}
