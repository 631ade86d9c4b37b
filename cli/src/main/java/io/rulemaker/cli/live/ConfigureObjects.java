package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.admin.ConfigurationEdit;
import io.rulemaker.engine.admin.ConfigurationMerger;
import io.rulemaker.engine.admin.EditException;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.crmsh.CrmshLoader;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that change individual XML objects, as {@code cibadmin} does. */
@Command(name = "configure")
final class ConfigureObjects extends ClusterChangeCommand {
  private static final String CIBADMIN = "cibadmin";

  @Command(
      name = "create-object",
      hidden = true,
      description = "Add an XML object; fail if its ID already exists.")
  static int create(
      @Mixin ChangeSession session,
      @Option(names = "--scope", paramLabel = "SECTION") String scope,
      @Parameters(paramLabel = "FILE") String file)
      throws CommandFailure {
    ConfigurationSource source = ConfigurationSource.read(file);
    Element given = source.requireXml(CIBADMIN, ExitCodes.USAGE);
    return session.change(
        (edit, state) -> {
          put(edit, given, scope, ExistingIdPolicy.REFUSE);
          return "created by " + source.name();
        });
  }

  @Command(
      name = "modify-object",
      hidden = true,
      description = "Change only the attributes given in the XML; fail if the ID does not exist.")
  static int modify(
      @Mixin ChangeSession session,
      @Option(names = "--scope", paramLabel = "SECTION") String scope,
      @Option(names = "--allow-create", description = "Create the object if it does not exist.")
          boolean create,
      @Parameters(paramLabel = "FILE") String file)
      throws CommandFailure {
    ConfigurationSource source = ConfigurationSource.read(file);
    Element given = source.requireXml(CIBADMIN, ExitCodes.USAGE);
    return session.change(
        (edit, state) -> {
          put(edit, given, scope, create ? ExistingIdPolicy.CHANGE : ExistingIdPolicy.REQUIRE);
          return "changed by " + source.name();
        });
  }

  /** How to handle an object whose ID already exists. */
  private enum ExistingIdPolicy {
    REFUSE,
    CHANGE,
    REQUIRE
  }

  /** Adds an object, or all objects in a section or CIB, to a configuration. */
  private static void put(
      ConfigurationEdit edit, Element given, String scope, ExistingIdPolicy existing)
      throws EditException {
    if (given.is("status")) {
      return; // every full CIB includes the status, which is not configuration
    }
    if (given.id() == null && !given.is("node")) {
      for (Element child : given.children()) {
        boolean holdsSections = given.is("cib") || given.is("configuration");
        put(edit, child, holdsSections ? scope : given.name(), existing);
      }
      return;
    }
    boolean known =
        given.is("node")
            ? !MatchingObjects.like(edit.result(), node(given)).isEmpty()
            : edit.tree().find(given.id()) != null;
    if (known && existing == ExistingIdPolicy.REFUSE) {
      throw new EditException(
          EditException.Kind.EXISTS,
          given + " exists; 'cibadmin --modify' changes it, 'cibadmin --replace' replaces it");
    }
    if (known || existing == ExistingIdPolicy.REQUIRE) {
      ConfigurationMerger.overlayOnto(edit.result(), given);
      return;
    }
    String section = CrmshLoader.sectionOf(given.name());
    section = scope == null || scope.equals("configuration") ? section : scope;
    if (section == null) {
      throw new EditException(given + " belongs into something else: give it with what holds it");
    }
    Element loaded = new Element("configuration");
    loaded.add(new Element(section)).add(given.copy());
    ConfigurationMerger.into(edit.result(), loaded);
  }

  private static Element node(Element given) {
    return new Element("node").set("uname", given.get("uname"));
  }

  @Command(
      name = "delete-object",
      hidden = true,
      description = "Delete the first element that matches an XPath, or a tag and attributes.")
  static int delete(
      @Mixin ChangeSession session,
      @Option(names = "--scope", paramLabel = "SECTION") String scope,
      @Option(names = "--xpath", paramLabel = "PATH") String path,
      @Option(names = "--all", description = "Delete all elements that match the XPath.")
          boolean all,
      @Parameters(arity = "0..1", paramLabel = "FILE") String file)
      throws CommandFailure {
    if ((path == null) == (file == null)) {
      throw new CommandFailure(ExitCodes.USAGE, "give either --xpath, or XML to compare with");
    }
    if (all && !session.options.force && !session.isPreview()) {
      throw new CommandFailure(
          ExitCodes.UNSAFE,
          "all that matches would be deleted: --force does it, --dry-run shows what follows");
    }
    Element wanted =
        file == null ? null : ConfigurationSource.read(file).requireXml(CIBADMIN, ExitCodes.USAGE);
    if ("status".equals(scope) || wanted != null && wanted.is("node_state")) {
      throw new CommandFailure(ExitCodes.USAGE, STATUS);
    }
    return session.change(
        (edit, state) -> {
          List<Element> found =
              path == null ? like(edit, wanted, scope) : MatchingObjects.find(edit, path);
          if (found.isEmpty()) {
            if (path != null && !MatchingObjects.find(state.cib(), path).isEmpty()) {
              throw new CommandFailure(ExitCodes.USAGE, STATUS);
            }
            return "nothing matches " + (path == null ? "<" + wanted.name() + ">" : path);
          }
          StringBuilder deleted = new StringBuilder("deleted");
          for (Element each : all ? found : found.subList(0, 1)) {
            if (each.is("node")) {
              NodeCommand.refuseMember(state, each.get("uname"));
            }
            deleted.append(' ').append(each);
            MatchingObjects.delete(edit, each);
          }
          return deleted.toString();
        });
  }

  private static final String STATUS =
      "the status is what happened, and is not deleted: 'rulemaker resource refresh' finds it out"
          + " anew, 'rulemaker node delete NODE' forgets a node";

  private static List<Element> like(ConfigurationEdit edit, Element wanted, String scope) {
    Element section =
        scope == null || scope.equals("configuration") ? edit.result() : edit.result().child(scope);
    return section == null ? List.of() : MatchingObjects.like(section, wanted);
  }
}
