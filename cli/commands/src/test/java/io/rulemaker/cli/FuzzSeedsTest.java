package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays the stored inputs of every fuzz target. It calls the targets directly, because Jazzer
 * would instrument this JVM, and so slow down all later tests in it.
 */
class FuzzSeedsTest {
  private static final Path RESOURCES = Path.of("src/test/resources");
  private static final String SUFFIX = "Inputs";

  @TestFactory
  List<DynamicTest> targetsHandleTheirStoredInputs() throws Exception {
    List<DynamicTest> tests = new ArrayList<>();
    for (Path directory : below(RESOURCES)) {
      String name = RESOURCES.relativize(directory).toString().replace('/', '.');
      if (name.endsWith(SUFFIX)) {
        Class<?> fuzzer = Class.forName(name.substring(0, name.length() - SUFFIX.length()));
        for (Method target : fuzzer.getDeclaredMethods()) {
          if (target.isAnnotationPresent(FuzzTest.class)) {
            below(directory.resolve(target.getName())).stream()
                .filter(Files::isRegularFile)
                .forEach(
                    input -> tests.add(dynamicTest(input.toString(), () -> run(target, input))));
          }
        }
      }
    }
    assertFalse(tests.isEmpty());
    return tests;
  }

  private static List<Path> below(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.sorted().toList();
    }
  }

  private static void run(Method target, Path input) throws Exception {
    Constructor<?> constructor = target.getDeclaringClass().getDeclaredConstructor();
    constructor.setAccessible(true);
    target.setAccessible(true);
    target.invoke(constructor.newInstance(), (Object) Files.readAllBytes(input));
  }
}
