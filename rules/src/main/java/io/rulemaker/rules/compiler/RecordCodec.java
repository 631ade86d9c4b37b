package io.rulemaker.rules.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Encodes public records of strings, numbers, enums, byte arrays, lists, sets, maps and other
 * records. Unlike with Java serialization, the data names no classes: the declared types of the
 * components alone determine what is instantiated.
 */
final class RecordCodec {
  private RecordCodec() {}

  static byte[] encode(Record value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      write(value, new DataOutputStream(bytes));
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot encode " + value.getClass(), e);
    }
    return bytes.toByteArray();
  }

  static <T extends Record> T decode(byte[] bytes, Class<T> type) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    try {
      T value = type.cast(read(type, in));
      if (in.available() > 0) {
        throw new IOException("Unexpected data after the " + type.getSimpleName());
      }
      return value;
    } catch (ReflectiveOperationException | IndexOutOfBoundsException e) {
      throw new IOException("Malformed " + type.getSimpleName(), e);
    }
  }

  private static void write(Object value, DataOutputStream out)
      throws IOException, ReflectiveOperationException {
    out.writeBoolean(value != null);
    if (value instanceof Boolean flag) {
      out.writeBoolean(flag);
    } else if (value instanceof Integer number) {
      out.writeInt(number);
    } else if (value instanceof Long number) {
      out.writeLong(number);
    } else if (value instanceof Enum<?> constant) {
      out.writeInt(constant.ordinal());
    } else if (value instanceof String text) {
      writeBytes(text.getBytes(UTF_8), out);
    } else if (value instanceof byte[] bytes) {
      writeBytes(bytes, out);
    } else if (value != null) {
      writeComposite(value, out);
    }
  }

  private static void writeComposite(Object value, DataOutputStream out)
      throws IOException, ReflectiveOperationException {
    if (value instanceof Collection<?> elements) {
      out.writeInt(elements.size());
      for (Object element : elements) {
        write(element, out);
      }
    } else if (value instanceof Map<?, ?> map) {
      out.writeInt(map.size());
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        write(entry.getKey(), out);
        write(entry.getValue(), out);
      }
    } else {
      for (RecordComponent component : value.getClass().getRecordComponents()) {
        write(component.getAccessor().invoke(value), out);
      }
    }
  }

  private static void writeBytes(byte[] bytes, DataOutputStream out) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static Object read(Type type, DataInputStream in)
      throws IOException, ReflectiveOperationException {
    if (!in.readBoolean()) {
      return null;
    } else if (type instanceof ParameterizedType container) {
      return readContainer(container, in);
    } else if (type == boolean.class || type == Boolean.class) {
      return in.readBoolean();
    } else if (type == int.class || type == Integer.class) {
      return in.readInt();
    } else if (type == long.class || type == Long.class) {
      return in.readLong();
    } else if (type == String.class) {
      return new String(in.readNBytes(readSize(in)), UTF_8);
    } else if (type == byte[].class) {
      return in.readNBytes(readSize(in));
    }
    Class<?> plain = (Class<?>) type;
    return plain.isEnum() ? plain.getEnumConstants()[in.readInt()] : readRecord(plain, in);
  }

  private static Object readContainer(ParameterizedType type, DataInputStream in)
      throws IOException, ReflectiveOperationException {
    Type[] arguments = type.getActualTypeArguments();
    int size = readSize(in);
    if (type.getRawType() == Map.class) {
      Map<Object, Object> map = new LinkedHashMap<>();
      for (int i = 0; i < size; i++) {
        map.put(read(arguments[0], in), read(arguments[1], in));
      }
      return Collections.unmodifiableMap(map);
    }
    List<Object> elements = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      elements.add(read(arguments[0], in));
    }
    return type.getRawType() == Set.class
        ? Collections.unmodifiableSet(new LinkedHashSet<>(elements))
        : Collections.unmodifiableList(elements);
  }

  private static Object readRecord(Class<?> type, DataInputStream in)
      throws IOException, ReflectiveOperationException {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    for (int i = 0; i < components.length; i++) {
      types[i] = components[i].getType();
      values[i] = read(components[i].getGenericType(), in);
      if (values[i] == null && types[i].isPrimitive()) {
        throw new IOException("Missing value of " + components[i]);
      }
    }
    return type.getConstructor(types).newInstance(values);
  }

  private static int readSize(DataInputStream in) throws IOException {
    int size = in.readInt();
    if (size < 0 || size > in.available()) {
      throw new IOException("Invalid size " + size);
    }
    return size;
  }
}
