package io.rulemaker.membership;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.AnalysisResult;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.report.ResilienceSummary;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates a sample of every message type by reflection, so that new types are covered
 * automatically.
 */
final class SampleMessages {
  private final String node;
  private final long term;
  private final Element cib;

  /**
   * Creates a sample generator.
   *
   * @param node the node name to use in messages
   * @param term the term to use in messages
   * @param cib the CIB for messages that carry one
   */
  SampleMessages(String node, long term, Element cib) {
    this.node = node;
    this.term = term;
    this.cib = cib;
  }

  /** Returns all message types that members and clients send. */
  static List<Class<?>> kinds() {
    List<Class<?>> kinds = new ArrayList<>();
    for (Class<?> family :
        List.of(MemberMessage.class, Command.class, Reply.class, Effect.class, Event.class)) {
      for (Class<?> kind : family.getPermittedSubclasses()) {
        if (kind.isRecord() && Message.class.isAssignableFrom(kind)) {
          kinds.add(kind);
        }
      }
    }
    return kinds;
  }

  /** Returns a sample message of the given type. */
  Message of(Class<?> kind) {
    return (Message)
        all(kind).findFirst().orElseThrow(() -> new AssertionError("no sample of " + kind));
  }

  private static boolean holds(Class<?> kind, Class<?> type) {
    return kind.isRecord()
        && Arrays.stream(kind.getRecordComponents()).anyMatch(part -> part.getType() == type);
  }

  /**
   * Returns samples of a record type, or one sample per subtype of a sealed type. Skips recursive
   * subtypes.
   */
  private Stream<Object> all(Class<?> type) {
    if (!type.isRecord()) {
      return Arrays.stream(type.getPermittedSubclasses())
          .filter(kind -> !holds(kind, type))
          .map(kind -> all(kind).findFirst())
          .flatMap(Optional::stream);
    }
    // For components of a sealed type, try each subtype until the constructor accepts one.
    return IntStream.range(0, 20).mapToObj(choice -> make(type, choice)).flatMap(Optional::stream);
  }

  private Optional<Object> make(Class<?> type, int choice) {
    RecordComponent[] parts = type.getRecordComponents();
    Object[] values =
        Arrays.stream(parts)
            .map(part -> value(part.getGenericType(), part.getName(), choice))
            .toArray();
    Class<?>[] types = Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return Optional.of(constructor.newInstance(values));
    } catch (InvocationTargetException e) {
      return Optional.empty(); // The record's constructor rejects this subtype.
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(type.toString(), e);
    }
  }

  private Object value(Type type, String name, int choice) {
    if (type instanceof ParameterizedType list) {
      return list.getRawType() == Map.class
          ? Map.of("timeout", name.equals("respondedMs") ? 1L : "20000")
          : List.of(value(list.getActualTypeArguments()[0], name, choice));
    }
    Class<?> kind = (Class<?>) type;
    if (kind == String.class) {
      return switch (name) {
        case "action" -> "off";
        case "expected" -> null;
        case "addresses" -> node + ":7800";
        default -> node;
      };
    } else if (name.equals("leaseMs") || name.equals("lossDetectionMs")) {
      return ScriptedCluster.LEASE_MS;
    } else if (kind == long.class || kind == Long.class) {
      return name.toLowerCase(Locale.ROOT).matches(".*(epoch|term).*") ? term : 1L;
    } else if (kind == int.class) {
      return 1;
    } else if (kind == boolean.class || kind == Boolean.class) {
      return true;
    } else if (kind == Element.class) {
      return element(name);
    } else if (kind == AnalysisResult.class) {
      return of(ResilienceSummary.class);
    } else if (kind.isEnum()) {
      return kind.getEnumConstants()[0];
    }
    return all(kind).skip(kind.isRecord() ? 0 : choice).findFirst().orElse(null);
  }

  private Element element(String name) {
    return switch (name) {
      case "configuration" -> cib.child("configuration").copy();
      case "head", "histories" -> new Element("node_state").set("id", node).set("uname", node);
      case "attributes" -> new Element("transient_attributes").set("id", node);
      case "tickets" -> new Element("tickets");
      default -> cib.copy();
    };
  }
}
