package io.rulemaker.harness.mutation;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.harness.sim.LibraryPolicies;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Loads the mutated classes, and new copies of the packages that may depend on them. All other
 * classes are shared, as are the compiled library policies, so the JIT compiles them only once for
 * all mutants.
 */
final class MutantClassLoader extends URLClassLoader {
  private static final String PROJECT = "io.rulemaker.";

  /** The packages that can be shared. Each depends only on those before it. */
  private static final List<String> LAYERS =
      Stream.of(
              "rules",
              "policies",
              "cib",
              "common",
              "scheduler",
              "controller",
              "analysis",
              "membership")
          .map(name -> PROJECT + name + ".")
          .toList();

  private final List<String> shared;

  MutantClassLoader(Mutant mutant, Path classes) throws MalformedURLException {
    super(new URL[] {classes.toUri().toURL()}, MutantClassLoader.class.getClassLoader());
    for (Path entry : classPath()) {
      addURL(entry.toUri().toURL());
    }
    List<String> mutated = mutant.edits().stream().map(Mutant.Edit::className).toList();
    this.shared =
        LAYERS.stream()
            .takeWhile(layer -> mutated.stream().noneMatch(name -> name.startsWith(layer)))
            .toList();
  }

  /** Returns the class path of this JVM as absolute paths. */
  static List<Path> classPath() {
    return Stream.of(ChildJvm.testClassPath().split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath())
        .toList();
  }

  /** Also clears Jackson's global cache, which would keep the classes and their compiled code. */
  @Override
  public void close() throws IOException {
    TypeFactory.defaultInstance().clearCache();
    super.close();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(PROJECT)
        || shared.stream().anyMatch(name::startsWith)
        || name.equals(LibraryPolicies.class.getName())) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }
  }
}
