package io.rulemaker.node.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests that users of the local socket see only what the access control lists allow (L-37). */
class AccessGateTest {
  private static final String CIB =
      """
      <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='7' num_updates='3'>
        <configuration>
          <crm_config><cluster_property_set id='o'>
            <nvpair id='o1' name='enable-acl' value='true'/></cluster_property_set></crm_config>
          <nodes/>
          <resources>
            <primitive id='web' class='ocf' provider='heartbeat' type='Dummy'/>
            <primitive id='db' class='ocf' provider='heartbeat' type='Dummy'/>
          </resources>
          <constraints/>
          <acls>
            <acl_role id='webmaster'>
              <acl_permission id='m1' kind='write' reference='web'/>
              <acl_permission id='m2' kind='write' xpath="//node_state[@uname='n1']"/>
            </acl_role>
            <acl_role id='all'><acl_permission id='a1' kind='write' xpath='/cib'/></acl_role>
            <acl_target id='bob'><role id='webmaster'/></acl_target>
            <acl_group id='ops'><role id='all'/></acl_group>
          </acls>
        </configuration>
        <status><node_state id='1' uname='n1'/><node_state id='2' uname='n2'/></status>
      </cib>
      """;

  private static final Reply.Fencing FENCING =
      new Reply.Fencing("n2", "off", "n1", 0, "failed", "login failed for x/sesame", 0);

  private final List<Command> forwarded = new ArrayList<>();
  private Element cib = read(CIB);

  private final AccessGate gate =
      new AccessGate(
          user -> this::member, () -> 0, user -> user.equals("zoe") ? List.of("ops") : List.of());

  private static Element read(String text) {
    try {
      return CibReader.parse(text, "test");
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
  }

  private void member(Command command, Consumer<Reply> answer) {
    if (command instanceof Command.Query) {
      answer.accept(
          new Reply.State(
              "n1", "n1", 64, true, List.of("n1"), true, cib, List.of("a note"), List.of(FENCING)));
    } else {
      forwarded.add(command);
      answer.accept(new Reply.Done("done"));
    }
  }

  private Reply ask(String user, Command command) throws Exception {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    gate.local(user).ask(command, answer::complete);
    return answer.get(60, TimeUnit.SECONDS);
  }

  /** Parameter digests and fence device messages would let a user verify a guessed secret. */
  @Test
  void hidesDigestsAndFencingDetailsFromRestrictedUser() throws Exception {
    String history =
        "<node_state id='1' uname='n1'><lrm id='1'><lrm_rsc_op id='x' op-digest='d1'"
            + " op-restart-digest='d2' op-secure-digest='d3'/></lrm><transient_attributes id='1'>"
            + "<nvpair id='y' name='#digests-all' value='d4'/></transient_attributes>";
    cib = read(CIB.replace("<node_state id='1' uname='n1'/>", history + "</node_state>"));
    Reply.State state = (Reply.State) ask("bob", new Command.Query());
    String text = CibWriter.write(state.cib()) + state.fencings();
    assertTrue(text.contains("lrm_rsc_op"), text);
    for (String hidden : List.of("d1", "d2", "d3", "d4", "login failed")) {
      assertFalse(text.contains(hidden), text);
    }
    state = (Reply.State) ask("zoe", new Command.Query());
    assertTrue(CibWriter.write(state.cib()).contains("d4"));
    assertEquals("login failed for x/sesame", state.fencings().get(0).detail());
  }

  @Test
  void preventsSpoofingOriginOfConfigurationChange() throws Exception {
    Element configuration = cib.child("configuration").copy();
    for (String claimed : List.of("root", "bob")) {
      ask(
          "bob",
          new Command.ChangeConfiguration(null, configuration, "x", "crm")
              .by(claimed, ChangePurpose.AUTOMATIC));
    }
    for (Command command : forwarded) {
      Command change = ((Command.OnBehalfOf) command).command();
      assertEquals(ChangePurpose.EDIT, ((Command.ChangeConfiguration) change).purpose());
    }
    assertEquals(
        List.of("bob (crm by root)", "crm by bob"),
        forwarded.stream()
            .map(command -> (Command.OnBehalfOf) command)
            .map(delegated -> ((Command.ChangeConfiguration) delegated.command()).author())
            .toList());
  }

  private void assertDenied(String text, Reply reply) {
    Reply.Refused refused = assertInstanceOf(Reply.Refused.class, reply);
    assertEquals(Reply.Kind.DENIED, refused.kind());
    assertTrue(refused.text().contains(text), refused.text());
    assertTrue(forwarded.isEmpty(), forwarded.toString());
  }

  @Test
  void restrictsNoUserWhenAclsAreDisabled() throws Exception {
    cib = read(CIB.replace("value='true'", "value='false'"));
    assertTrue(cib.contentEquals(((Reply.State) ask("joe", new Command.Query())).cib()));
  }

  @Test
  void neverRestrictsRoot() throws Exception {
    assertTrue(cib.contentEquals(((Reply.State) ask("root", new Command.Query())).cib()));
    assertEquals(new Reply.Done("done"), ask("root", new Command.FenceNow("n2", "off")));
  }

  @Test
  void hidesForbiddenObjectsAndNotesFromRestrictedUser() throws Exception {
    Reply.State state = (Reply.State) ask("bob", new Command.Query());
    String text = CibWriter.write(state.cib());
    assertTrue(text.contains("id=\"web\""), text);
    assertFalse(text.contains("id=\"db\""), text);
    assertEquals(List.of(), state.notes());
    assertDenied("user 'joe' has no read permissions", ask("joe", new Command.Query()));
    assertEquals(
        List.of("a note"),
        ((Reply.State) ask("zoe", new Command.Query())).notes(),
        "the group grants full access");
  }

  /**
   * The gate only forwards the command: the leader authorizes it, because only the leader is
   * certain to have the current ACLs.
   */
  @Test
  void forwardsCommandWithUserNameAndGroups() throws Exception {
    Command request = new Command.SubmitEvent(new Event.AttributeChanged("n2", "ping", "1"));
    ask("bob", request);
    ask("zoe", request);
    ask("root", request);
    assertEquals(
        List.of(
            new Command.OnBehalfOf("bob", List.of(), request),
            new Command.OnBehalfOf("zoe", List.of("ops"), request),
            request),
        forwarded);
  }

  @Test
  void rejectsCommandThatImpersonatesAnotherUser() throws Exception {
    Command request = new Command.FenceNow("n2", "off");
    Command claim = new Command.OnBehalfOf("hacluster", List.of("ops"), request);
    assertDenied("another user", ask("bob", claim));
    assertDenied("another user", ask("root", claim));
  }

  @Test
  void rejectsChangeThatClaimsToRevertAnUnconfirmedChange() throws Exception {
    Command revert =
        Command.ChangeConfiguration.of(
            cib,
            cib.child("configuration").copy(),
            "x",
            "crm",
            Command.ChangeConfiguration.REVERTS_UNCONFIRMED);
    assertDenied("only the node service", ask("bob", revert));
    assertDenied("only the node service", ask("root", revert));
  }

  /** The node service answers this request itself; the leader would reject a delegated one. */
  @Test
  void servesDiagnosticsToOtherUsersOnlyWhileAclsAreDisabled() throws Exception {
    Command request = new Command.GetDiagnostics("n1", 0, 1, 0);
    assertDenied("only root", ask("zoe", request));
    cib = read(CIB.replace("value='true'", "value='false'"));
    ask("joe", request);
    assertEquals(List.of(request), forwarded);
  }

  @Test
  void looksUpSystemGroupsAndReturnsNoneForUnknownUser() {
    assertTrue(AccessGate.systemGroups("root").contains("root"));
    assertEquals(List.of(), AccessGate.systemGroups("nobody-of-that-name"));
  }
}
