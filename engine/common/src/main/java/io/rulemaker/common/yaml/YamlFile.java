package io.rulemaker.common.yaml;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.InvalidNullException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Utf8;
import io.rulemaker.common.IoErrors;
import io.rulemaker.rules.check.WordSuggester;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A YAML file that is deserialized into Java records. Positions in the file are JSON pointers such
 * as {@code /steps/0/wait}.
 *
 * <p>Keys are the component names in kebab case; unknown and duplicate keys are errors. Strings
 * such as {@code on} and {@code 1.10} are not converted, a single value is accepted for a list, and
 * absent lists and maps are empty. Booleans have the same syntax as in the CIB. Aliases and merge
 * keys are resolved.
 */
public final class YamlFile {
  private static final ObjectMapper MAPPER =
      YAMLMapper.builder(new YAMLFactory())
          .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
          .enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .withCoercionConfig(
              LogicalType.Collection,
              list -> list.setCoercion(CoercionInputShape.EmptyString, CoercionAction.AsEmpty))
          .withConfigOverride(
              List.class,
              list -> list.setSetterInfo(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL)))
          .withConfigOverride(
              Map.class,
              map -> map.setSetterInfo(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.AS_EMPTY)))
          .addModule(
              new SimpleModule()
                  .addDeserializer(boolean.class, scalar(Boolean.class, Booleans::parse, false))
                  .addDeserializer(
                      Duration.class, scalar(Duration.class, WrittenDuration::parse, null)))
          .build();

  private final String name;
  private final ExpandedYaml document;
  private final Map<String, Integer> lines;

  /**
   * Parses a YAML text.
   *
   * @param name the file name for error messages
   * @throws YamlException if the text is empty or malformed, or has a duplicate key or a second
   *     document
   */
  public YamlFile(String name, String text) throws YamlException {
    this(name, new ExpandedYaml(name, YamlSyntax.compose(name, text)));
  }

  private YamlFile(String name, ExpandedYaml document) {
    this.name = name;
    this.document = document;
    this.lines = document.lines();
  }

  /** Returns the file with the given list as the value of one of its top-level keys. */
  public YamlFile withList(String key, List<YamlCopy> items) throws YamlException {
    return new YamlFile(name, document.withList(key, items));
  }

  /** Reads and parses a UTF-8 file. */
  public static YamlFile read(Path file) throws YamlException {
    try {
      return new YamlFile(file.toString(), Utf8.read(file));
    } catch (NoSuchFileException e) {
      throw new YamlException(file + ": no such file; check the path", e);

    } catch (IOException e) {
      throw new YamlException(file + ": cannot read the file: " + IoErrors.reason(e), e);
    }
  }

  /** Binds the document to a type. Never returns null. */
  public <T> T bind(Class<T> type) throws YamlException {
    return bind(type, false);
  }

  /** Like {@link #bind}, but a {@link JsonNode} keeps a scalar such as {@code 1.10} as text. */
  public <T> T bindAsText(Class<T> type) throws YamlException {
    return bind(type, true);
  }

  /** Returns the document with all scalars as text. */
  public JsonNode tree() throws YamlException {
    return bindAsText(JsonNode.class);
  }

  private <T> T bind(Class<T> type, boolean asText) throws YamlException {
    try (JsonParser parser = document.parser(MAPPER, asText)) {
      return Optional.ofNullable(MAPPER.readValue(parser, type))
          .filter(value -> !(value instanceof NullNode))
          .orElseThrow(() -> error("", "the file is empty"));
    } catch (JsonMappingException e) {
      JsonPointer at = JsonPointer.empty();
      String key = "the document";
      for (JsonMappingException.Reference step : e.getPath()) {
        String field = step.getFieldName();
        at =
            field == null ? at.appendIndex(Math.max(0, step.getIndex())) : at.appendProperty(field);
        key = field == null ? key : "'" + field + "'";
      }
      throw errorAt(line(at.toString()), describe(key, e), e);
    } catch (IOException e) {
      int line =
          e instanceof JsonProcessingException at && at.getLocation() != null
              ? at.getLocation().getLineNr()
              : 1;
      throw errorAt(line, "invalid YAML: " + e.getMessage().lines().findFirst().orElse(""), e);
    }
  }

  /** Returns whether the file has this key or list item, even if it has no value. */
  public boolean has(String pointer) {
    return lines.containsKey(pointer);
  }

  /** Returns the line of a key or list item, or of its nearest ancestor if it is absent. */
  public int line(String pointer) {
    return has(pointer) ? lines.get(pointer) : line(pointer.substring(0, pointer.lastIndexOf('/')));
  }

  /**
   * Creates an error whose message starts with the file name and the line that the JSON pointer
   * refers to.
   */
  public YamlException error(String pointer, String problem) {
    return errorAt(line(pointer), problem, null);
  }

  /**
   * Creates an error that names the key and then the problem, such as {@code 'name' is required}.
   */
  public YamlException invalid(String pointer, String predicate) {
    return error(pointer, "'" + pointer.substring(pointer.lastIndexOf('/') + 1) + "' " + predicate);
  }

  /**
   * Returns an error message for an unknown word that suggests the closest valid word and lists all
   * valid words.
   */
  public static String unknown(String kind, String word, Collection<?> valid) {
    List<String> words = valid.stream().map(String::valueOf).sorted().toList();
    String hint = WordSuggester.of(word, words).map(w -> " (did you mean '" + w + "'?)").orElse("");
    return "unknown %s '%s'%s; expected one of: %s"
        .formatted(kind, word, hint, String.join(", ", words));
  }

  private static String describe(String key, JsonMappingException e) {
    if (e instanceof UnrecognizedPropertyException unknown) {
      return unknown("key", unknown.getPropertyName(), unknown.getKnownPropertyIds());
    }
    if (e instanceof InvalidNullException) {
      return key + " has an empty value";
    }
    if (!(e instanceof MismatchedInputException mismatch) || mismatch.getTargetType() == null) {
      return e.getOriginalMessage().lines().findFirst().orElse("");
    }
    Class<?> type = mismatch.getTargetType();
    if (!(e instanceof InvalidFormatException format)) {
      return key + " must be " + expected(type);
    }
    return type.isEnum()
        ? unknown(
            "value",
            format.getValue().toString(),
            MAPPER.convertValue(type.getEnumConstants(), List.class))
        : key + " must be " + expected(type) + ", but is '" + format.getValue() + "'";
  }

  private static String expected(Class<?> type) {
    return switch (type.getSimpleName()) {
      case "Boolean" -> "true or false";
      case "Integer" -> "an integer";
      case "Duration" -> "a duration such as 30s or 5min";
      case "String" -> "a single value";
      default -> type.isArray() || List.class.isAssignableFrom(type) ? "a list" : "a mapping";
    };
  }

  private YamlException errorAt(int line, String problem, Throwable cause) {
    return new YamlException(name + ":" + line + ": " + problem, cause);
  }

  private static <T> JsonDeserializer<T> scalar(
      Class<T> type, Function<String, Optional<T>> parse, T absent) {
    return new JsonDeserializer<>() {
      @Override
      public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        String text = parser.getText();
        return parse.apply(text).orElseThrow(() -> context.weirdStringException(text, type, ""));
      }

      @Override
      public T getNullValue(DeserializationContext context) throws JsonMappingException {
        throw context.weirdStringException("", type, "");
      }

      @Override
      public T getAbsentValue(DeserializationContext context) {
        return absent;
      }
    };
  }
}
