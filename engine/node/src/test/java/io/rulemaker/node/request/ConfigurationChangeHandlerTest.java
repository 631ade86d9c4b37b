package io.rulemaker.node.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.node.worker.ManualTimers;
import io.rulemaker.node.worker.Worker;
import io.rulemaker.node.worker.WorkerKind;
import io.rulemaker.node.worker.WorkerLimits;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests configuration changes with and without a usable worker process. */
@Timeout(300)
class ConfigurationChangeHandlerTest {
  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
        <configuration>
          <crm_config>
            <cluster_property_set id="options">
              <nvpair id="acl" name="enable-acl" value="%s"/>
              <nvpair id="maintenance" name="maintenance-mode" value="%s"/>
            </cluster_property_set>
          </crm_config>
          <nodes><node id="1" uname="a"/></nodes><resources/><constraints/>
        </configuration>
        <status/>
      </cib>
      """;

  private final List<Command> forwarded = new CopyOnWriteArrayList<>();

  private static Element cib(boolean acls, boolean maintenance) throws Exception {
    byte[] xml = CIB.formatted(acls, maintenance).getBytes(StandardCharsets.UTF_8);
    return ClusterReader.read(
        new ByteArrayInputStream(xml), "cib.xml", ClusterReader.Status.NODES_UP);
  }

  private MemberClient member(boolean acls) throws Exception {
    Reply state =
        new Reply.State("a", "a", 1, true, List.of(), true, cib(acls, false), List.of(), List.of());
    return (command, callback) -> {
      if (command instanceof Command.Query) {
        callback.accept(state);
      } else {
        forwarded.add(command);
        callback.accept(new Reply.Done("changed", List.of()));
      }
    };
  }

  /** Requests maintenance mode as a user, or as root if the user is null. */
  private Reply change(String user, boolean acls) throws Exception {
    Command change =
        new Command.ChangeConfiguration(null, cib(acls, true).child("configuration"), "x", "test");
    WorkerLimits tooSmall = new WorkerLimits(1, ManualTimers.TIMEOUT_MS);
    try (Worker worker = new Worker(WorkerKind.REQUESTS, tooSmall, new ManualTimers())) {
      CompletableFuture<Reply> reply = new CompletableFuture<>();
      new ConfigurationChangeHandler(member(acls), worker)
          .handle(
              user == null ? change : new Command.OnBehalfOf(user, List.of(), change),
              reply::complete);
      return reply.get();
    }
  }

  private void assertAppliedWithWarning(Reply reply) {
    String warnings = assertInstanceOf(Reply.Done.class, reply).warnings().toString();
    assertTrue(warnings.contains("without a trial run"), warnings);
    assertEquals(1, forwarded.size());
  }

  @Test
  void appliesRootChangeWithWarningIfWorkerIsUnavailable() throws Exception {
    assertAppliedWithWarning(change(null, true));
  }

  @Test
  void appliesAnyUsersChangeWithoutWorkerIfAclsAreDisabled() throws Exception {
    assertAppliedWithWarning(change("bob", false));
  }

  /** No client waits for the fault tolerance analysis, which takes seconds. */
  @Test
  void commitsAttributeChangeWithoutStartingWorker() throws Exception {
    WorkerLimits limits = new WorkerLimits(256, ManualTimers.TIMEOUT_MS);
    try (Worker worker = new Worker(WorkerKind.REQUESTS, limits, new ManualTimers())) {
      MemberClient member = member(false);
      ConfigurationChangeHandler handler = new ConfigurationChangeHandler(member, worker);
      MemberClient router =
          (command, callback) ->
              (ConfigurationChangeHandler.handles(command)
                      ? (MemberClient) handler::handle
                      : member)
                  .ask(command, callback);

      new Admin(router.connection(), Caller.local())
          .apply(
              context ->
                  context.editUnvalidated(
                      (edit, state) -> {
                        edit.nodeAttribute("a", "data-status", "LATEST");
                        return "Set an attribute";
                      }),
              ChangeOptions.DEFAULT);

      assertEquals(1, forwarded.size());
      assertFalse(worker.isRunning());
    }
  }

  @Test
  void rejectsRestrictedUsersChangeIfWorkerIsUnavailable() throws Exception {
    assertInstanceOf(Reply.Refused.class, change("bob", true));
    assertEquals(List.of(), forwarded);
  }
}
