package io.rulemaker.transport;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cib.value.FormatVersion;
import java.io.IOException;

/** Stores a record as a JSON object with a {@code format} field. Ignores unknown fields. */
public record VersionedJson(FormatVersion version, ObjectMapper mapper) {
  private static final String FIELD = "format";
  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  public VersionedJson(FormatVersion version) {
    this(version, JSON);
  }

  /** Returns the content of a file. */
  public byte[] write(Object value) throws IOException {
    ObjectNode fields = mapper.valueToTree(value);
    return mapper.writeValueAsBytes(
        mapper.createObjectNode().put(FIELD, version.number()).setAll(fields));
  }

  /** Parses the content of a file, after checking its version. */
  public <T> T read(byte[] content, Class<T> type) throws IOException {
    JsonNode root = mapper.readTree(content);
    if (!root.path(FIELD).isInt()) {
      throw new JsonMappingException(null, "the field '" + FIELD + "' is missing");
    }
    version.check(root.get(FIELD).intValue());
    return mapper.treeToValue(root, type);
  }
}
