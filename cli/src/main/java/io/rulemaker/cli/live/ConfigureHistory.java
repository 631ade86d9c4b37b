package io.rulemaker.cli.live;

import io.rulemaker.cli.archive.Secrets;
import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.crmsh.CrmshPrinter;
import io.rulemaker.engine.integration.Integration;
import io.rulemaker.engine.member.Command.ConfirmChange;
import io.rulemaker.engine.member.Command.History;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.policy.ConfiguredPolicies;
import io.rulemaker.rules.PolicySource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Commands for earlier configuration versions, as stored on the disk of the contacted member. */
@Command(name = "configure")
final class ConfigureHistory extends ClusterChangeCommand {

  @Command(
      name = "history",
      description =
          "List configuration changes, newest first. Shows the version, time, description"
              + " and author.")
  static void history(@Mixin LiveSession session, @Mixin Output output) throws CommandFailure {
    List<Reply.Past> versions = versions(session);
    output.show(
        session.console(),
        () -> versions.forEach(each -> session.line(line(each))),
        () -> versions.stream().map(ConfigureHistory::fields).toList(),
        () -> {
          Element list = new Element("history");
          versions.forEach(
              each -> {
                Element entry = list.add(new Element("change"));
                fields(each).forEach(entry::set);
              });
          return list;
        });
  }

  /** Formats a change as a human-readable line. */
  static String line(Reply.Past version) {
    return "%s  %s  %s (%s)"
        .formatted(version.version(), version.written(), version.what(), version.origin());
  }

  private static Map<String, String> fields(Reply.Past version) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("version", version.version());
    fields.put("written", version.written());
    fields.put("what", version.what());
    fields.put("origin", version.origin());
    return fields;
  }

  @Command(
      name = "diff",
      description = {
        "Show the differences between configuration versions. Without arguments, shows"
            + " the last change; with one version, all changes since then; with two, the"
            + " changes between them."
      })
  static void diff(
      @Mixin LiveSession session,
      @Parameters(arity = "0..2", paramLabel = "VERSION") List<String> wanted)
      throws CommandFailure {
    List<String> versions = new ArrayList<>(wanted == null ? List.of() : wanted);
    if (versions.isEmpty()) {
      versions.add(previous(session));
    }
    if (versions.size() == 1) {
      versions.add(versions(session).get(0).version());
    }
    String before = versions.get(0);
    String after = versions.get(1);
    String difference =
        TextDifference.between(
            "version " + before,
            text(version(session, before)),
            "version " + after,
            text(version(session, after)));
    if (!difference.isEmpty()) {
      session.line(difference.stripTrailing());
    }
  }

  private static String text(Element configuration) {
    StringBuilder text = new StringBuilder(new CrmshPrinter(configuration).all());
    for (PolicySource policy : ConfiguredPolicies.in(configuration)) {
      text.append("policy ").append(policy.file()).append('\n').append(policy.text());
    }
    Element cib = new Element("cib");
    cib.add(configuration.copy());
    for (Integration each : Integration.of(cib)) {
      text.append("integration ").append(each.id()).append(' ').append(each.kind().text());
      each.parameters().keySet().stream()
          .sorted()
          .forEach(
              name ->
                  text.append(' ')
                      .append(name)
                      .append('=')
                      .append(Secrets.shown(name, each.get(name, ""))));
      text.append('\n');
    }
    return text.toString();
  }

  @Command(
      name = "undo",
      description = {
        "Revert the last configuration change, or restore an earlier version. Running"
            + " 'undo' again reverts the undo."
      })
  static int undo(
      @Mixin ChangeSession session,
      @Parameters(arity = "0..1", paramLabel = "VERSION") String wanted)
      throws CommandFailure {
    String version = wanted == null ? previous(session) : wanted;
    Element configuration = version(session, version);
    long changes =
        versions(session).stream().takeWhile(each -> !each.version().equals(version)).count();
    return session.replace(
        "the configuration is as in version "
            + version
            + (changes > 1 ? ", which takes back [" + changes + "] changes" : ""),
        state -> configuration.copy());
  }

  @Command(
      name = "confirm",
      description = "Confirm a change made with --undo-after so that it is not reverted.")
  static void confirm(@Mixin MutatingSession session) throws CommandFailure {
    session.carryOut(new ConfirmChange(), "the change stays");
  }

  /** Returns all configuration versions stored by the member, newest first. */
  static List<Reply.Past> versions(LiveSession session) throws CommandFailure {
    return ask(session, null);
  }

  /** Returns the version before the newest one. */
  private static String previous(LiveSession session) throws CommandFailure {
    List<Reply.Past> versions = versions(session);
    if (versions.size() < 2) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING, "this member has no earlier version of the configuration");
    }
    return versions.get(1).version();
  }

  /** Returns the configuration of the given version. */
  static Element version(LiveSession session, String version) throws CommandFailure {
    List<Reply.Past> found = ask(session, version);
    if (found.isEmpty()) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING,
          "this member has no version ["
              + version
              + "] of the configuration; 'configure history' lists what it has");
    }
    return found.get(0).configuration();
  }

  private static List<Reply.Past> ask(LiveSession session, String version) throws CommandFailure {
    return LiveSession.expect(Reply.Versions.class, session.ask(new History(version))).versions();
  }
}
