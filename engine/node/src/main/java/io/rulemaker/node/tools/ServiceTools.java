package io.rulemaker.node.tools;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.membership.Command;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.node.channel.MemberClient;
import io.rulemaker.tools.Tools;
import io.rulemaker.tools.common.CallingProcess;
import io.rulemaker.tools.common.Invocation;
import io.rulemaker.tools.common.LiveCluster;
import io.rulemaker.tools.common.Retry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs tools and commands against the local member, with the permissions of the calling user. */
public final class ServiceTools implements ToolServer.Handler {
  private final String node;
  private final MemberAccess members;
  private final Analyzer analyzer;
  private final HostedCommands commands;
  private final DampenedUpdates updates =
      new DampenedUpdates(
          CompletableFuture.delayedExecutor(
              Retry.DELAY_MS, TimeUnit.MILLISECONDS, ElasticPool.shared()));

  private record LocalMember(
      Admin admin,
      Analyzer analyzer,
      String localNode,
      String user,
      MemberClient member,
      DampenedUpdates updates)
      implements LiveCluster {
    @Override
    public void dampen(Command.Dampen update) {
      updates.submit(user, member, update);
    }

    @Override
    public boolean withdrawDampened(String node, String name) {
      return updates.withdraw(user, node, name);
    }
  }

  public ServiceTools(
      String node, MemberAccess members, Analyzer analyzer, HostedCommands commands) {
    this.node = node;
    this.members = members;
    this.analyzer = analyzer;
    this.commands = commands;
  }

  @Override
  public int run(String user, List<String> words, CallingProcess process) {
    List<String> arguments = words.subList(1, words.size());
    MemberClient member = members.forUser(user);
    Caller person = new Caller(user, Caller.Role.OPERATOR);
    if (words.get(0).equals(HostedCommands.PROGRAM)) {
      return commands.run(arguments, process, member.connection(), person, analyzer);
    }
    if (!Tools.names().contains(words.get(0))) {
      process.requireOwnProcess(); // the installed program may be newer than the running service
    }
    Caller caller = person.orAgent(process::variable);
    LiveConnection connection =
        caller.equals(person) ? member.connection() : Retry.queries(member.connection());
    Admin admin = new Admin(connection, caller, analyzer);
    LiveCluster live = new LocalMember(admin, analyzer, node, user, member, updates);
    return Tools.run(new Invocation(words.get(0), arguments, process, live));
  }
}
