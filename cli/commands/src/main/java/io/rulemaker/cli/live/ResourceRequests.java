package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.ResourceChanges;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that request a resource state: start, stop, unmanage, refresh and so on. */
@Command(name = "resource")
public final class ResourceRequests extends ClusterChangeCommand {

  @Command(
      name = "start",
      aliases = "enable",
      description = "Start resources by removing target-role=Stopped.")
  static void start(@Mixin ChangeSession session, @Mixin Resources resources) {
    session.apply(ResourceChanges.start(resources.ids));
  }

  @Command(
      name = "stop",
      aliases = "disable",
      description = "Stop resources and keep them stopped until they are started again.")
  static void stop(@Mixin ChangeSession session, @Mixin Resources resources) {
    session.apply(ResourceChanges.stop(resources.ids));
  }

  @Command(
      name = "manage",
      description = "Let the cluster start and stop resources again after 'unmanage'.")
  static void manage(@Mixin ChangeSession session, @Mixin Resources resources) {
    session.apply(ResourceChanges.manage(resources.ids));
  }

  @Command(
      name = "unmanage",
      description =
          "Stop managing resources. They are still monitored, but are not started or stopped.")
  static void unmanage(@Mixin ChangeSession session, @Mixin Resources resources) {
    session.apply(ResourceChanges.unmanage(resources.ids));
  }

  @Command(
      name = "restart",
      description = "Restart a resource and its dependents, and wait for completion.")
  static void restart(
      @Mixin ChangeSession session,
      @Parameters(
              index = "0",
              paramLabel = "RESOURCE",
              description = "ID of the resource to restart.")
          String id,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "NODE",
              description = "Fail unless the resource runs only on NODE.")
          String node) {
    session.apply(ResourceChanges.restart(id, node));
  }

  @Command(
      name = "cleanup",
      description = "Clear failed operations and fail counts, so that resources are retried.")
  static void cleanup(@Mixin WaitingSession session, @Mixin CleanupScope scope) {
    session.apply(ResourceChanges.cleanup(scope.id, scope.node()));
  }

  @Command(
      name = "refresh",
      description = "Clear the operation history so that resources are probed again.")
  static void refresh(@Mixin WaitingSession session, @Mixin CleanupScope scope) {
    session.apply(ResourceChanges.refresh(scope.id, scope.node()));
  }

  @Command(
      name = "release",
      description = {
        "Confirm that a resource is stopped on a node that blocks it.",
        "Verify this first: if it is still running there, this causes a split brain."
      })
  static void release(
      @Mixin MutatingSession session,
      @Parameters(paramLabel = "RESOURCE", description = "ID in the warning of 'status'.")
          String id,
      @Parameters(paramLabel = "NODE", description = "Node that blocks the resource.") String node,
      @Option(names = "--force", description = "Acknowledge that you have checked (required).")
          boolean force) {
    session.apply(ResourceChanges.release(id, node), session.options().withForce(force));
  }

  static final class Resources {
    @Parameters(
        arity = "1..*",
        paramLabel = "RESOURCE",
        description = "IDs of the resources to change.")
    private List<String> ids;
  }

  /** Selects the resource and node whose operation history is cleared. */
  static final class CleanupScope {
    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "RESOURCE",
        description = "Resource whose history to clear (default: all).")
    private String id;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "Clear only the history on NODE.")
    private String positionalNode;

    @Option(
        names = "--node",
        paramLabel = "NODE",
        description = "Same as the NODE argument, but can be used without RESOURCE.")
    private String node;

    private String node() {
      if (positionalNode != null && node != null && !positionalNode.equals(node)) {
        throw INVALID_ARGUMENT.exception(
            "Conflicting nodes '%s' and --node '%s': specify one.", positionalNode, node);
      }
      return node == null ? positionalNode : node;
    }
  }
}
