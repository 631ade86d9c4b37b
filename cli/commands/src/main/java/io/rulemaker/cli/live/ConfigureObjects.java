package io.rulemaker.cli.live;

import io.rulemaker.admin.XmlObjectChanges;
import io.rulemaker.admin.XmlObjectChanges.Mode;
import io.rulemaker.admin.common.ConfigurationSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that change individual XML objects, as {@code cibadmin} does. */
@Command(name = "configure")
public final class ConfigureObjects extends ClusterChangeCommand {

  @Command(
      name = "create-object",
      hidden = true,
      description = "Add an XML object; fail if its ID already exists.")
  static void create(
      @Mixin ChangeSession session,
      @Option(names = "--scope", paramLabel = "SECTION") String scope,
      @Parameters(paramLabel = "FILE") String file) {
    session.apply(XmlObjectChanges.put(ConfigurationSource.read(file), scope, Mode.CREATE));
  }

  @Command(
      name = "modify-object",
      hidden = true,
      description =
          "Update an existing object with the attributes given in XML, and keep its other"
              + " attributes.")
  static void modify(
      @Mixin ChangeSession session,
      @Option(names = "--scope", paramLabel = "SECTION") String scope,
      @Option(names = "--allow-create", description = "Create the object if it does not exist.")
          boolean create,
      @Parameters(paramLabel = "FILE") String file) {
    Mode mode = create ? Mode.CREATE_OR_MODIFY : Mode.MODIFY;
    session.apply(XmlObjectChanges.put(ConfigurationSource.read(file), scope, mode));
  }

  @Command(
      name = "delete-object",
      hidden = true,
      description =
          "Delete the first element that matches --xpath, or that has the tag and attributes of"
              + " the XML in FILE.")
  static void delete(
      @Mixin ChangeSession session,
      @Option(names = "--scope", paramLabel = "SECTION") String scope,
      @Option(names = "--xpath", paramLabel = "PATH") String path,
      @Option(names = "--all", description = "Delete all elements that match the XPath.")
          boolean all,
      @Parameters(arity = "0..1", paramLabel = "FILE") String file) {
    ConfigurationSource sample = file == null ? null : ConfigurationSource.read(file);
    session.apply(XmlObjectChanges.delete(path, sample, scope, all));
  }
}
