package io.rulemaker.harness.lab.application;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.recipe.Recipe;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.harness.generate.Elements;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LabRequirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An application in the catalog: a directory whose {@code application.yml} describes how to check
 * that the application runs on a host. The recipe of the same name generates the configuration.
 *
 * @param name the directory name
 * @param configuration the configuration, in crmsh syntax
 * @param descriptor the content of {@code application.yml}
 */
public record Application(String name, String configuration, Descriptor descriptor) {
  private static final String DESCRIPTION = "application.yml";

  /**
   * The content of {@code application.yml}. All commands are shell commands.
   *
   * @param title a one-line description
   * @param recipe the values of the recipe's parameters
   * @param packages the required Debian packages
   * @param needs programs and files that must exist on this machine
   * @param prepare a command to run on every host before the test; optional
   * @param repair a command to run on a host where the application does not recover by itself;
   *     optional
   * @param active for each resource, a command that succeeds only on hosts where it is active
   * @param promoted for each promotable resource, a command that succeeds on the host where it is
   *     promoted
   * @param attributes for each node attribute, a pattern that its value matches on every node where
   *     the application is ready, for example as a replica that could take over
   * @param moves the resource that the test moves
   * @param fault a command that kills the application on the host where the moved resource is
   *     active
   * @param change a parameter that is changed while the application runs
   * @param write a command to run on the client to make the application store data; optional
   * @param check a command to run on the client, which succeeds if the application responds and has
   *     the stored data
   */
  public record Descriptor(
      String title,
      Map<String, String> recipe,
      List<String> packages,
      List<String> needs,
      String prepare,
      String repair,
      Map<String, String> active,
      Map<String, String> promoted,
      Map<String, String> attributes,
      String moves,
      String fault,
      Change change,
      String write,
      String check) {
    public Descriptor {
      recipe = recipe == null ? Map.of() : new LinkedHashMap<>(recipe);
      packages = packages == null ? List.of() : List.copyOf(packages);
      needs = needs == null ? List.of() : List.copyOf(needs);
      active = active == null ? Map.of() : new LinkedHashMap<>(active);
      promoted = promoted == null ? Map.of() : new LinkedHashMap<>(promoted);
      attributes = attributes == null ? Map.of() : new LinkedHashMap<>(attributes);
    }

    private boolean isComplete() {
      return !active.isEmpty()
          && Stream.of(moves, fault, change, check).noneMatch(each -> each == null);
    }
  }

  /**
   * A change to a resource parameter. After the change, the test also replaces {@code from} with
   * {@code to} in the commands of the {@link Descriptor}.
   */
  public record Change(String resource, String parameter, String from, String to) {}

  /** Reads an application, and generates its configuration for the given hosts. */
  public static Application read(Path directory, List<String> hosts) throws LabException {
    Path description = directory.resolve(DESCRIPTION);
    try {
      Descriptor descriptor =
          new ObjectMapper(new YAMLFactory()).readValue(description.toFile(), Descriptor.class);
      if (!descriptor.isComplete()) {
        throw new LabException(
            description + " must specify active, moves, fault, change and check");
      }
      String name = directory.getFileName().toString();
      Recipe recipe = Recipe.read(name);
      return new Application(
          name, recipe.configuration(recipe.values(descriptor.recipe()), hosts), descriptor);
    } catch (JsonProcessingException e) {
      int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
      throw new LabException(description + ":" + line + ": " + e.getOriginalMessage(), e);
    } catch (IOException | AdminException e) {
      throw new LabException("cannot read an application in '" + directory + "': " + e, e);
    }
  }

  /** Describes the requirements that are missing on this machine; empty if there are none. */
  public Optional<String> unmetRequirement() {
    List<String> missing =
        descriptor.needs().stream()
            .filter(need -> !LabRequirements.has(need) && !Files.exists(Path.of(need)))
            .toList();
    String packages = String.join(", ", descriptor.packages());
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of("%s requires %s from the packages %s".formatted(name, missing, packages));
  }

  /**
   * Returns the resource IDs in configuration order, with groups and clones before their children.
   */
  List<String> resources() throws LabException {
    Element cib =
        LabIo.get("parse " + name, () -> ClusterReader.parse(configuration, name, Status.NONE));
    return Elements.find(cib, element -> element.name().matches("primitive|group|clone|master"))
        .stream()
        .map(Element::id)
        .toList();
  }

  /** Returns a command with the old value of the changed parameter replaced by the new one. */
  String withNewParameterValue(String command) {
    return command.replace(descriptor.change().from(), descriptor.change().to());
  }
}
