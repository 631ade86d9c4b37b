package io.rulemaker.cli.live;

import io.rulemaker.cli.console.Console;
import java.lang.reflect.Constructor;
import picocli.CommandLine;

/** Creates command objects, injecting the console and the connector to the cluster. */
public record CommandFactory(Console console, LiveConnector live) implements CommandLine.IFactory {
  @Override
  public <K> K create(Class<K> type) throws Exception {
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      Class<?>[] wanted = constructor.getParameterTypes();
      if (wanted.length > 0 && wanted[0] == Console.class) {
        constructor.setAccessible(true); // command constructors need not be public
        return type.cast(
            wanted.length == 1
                ? constructor.newInstance(console)
                : constructor.newInstance(console, live));
      }
    }
    return CommandLine.defaultFactory().create(type);
  }
}
