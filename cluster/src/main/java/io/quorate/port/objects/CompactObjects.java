package io.quorate.port.objects;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Reduces the size of decoded API objects, because the operator caches thousands of them. fabric8 gives each part of an object its own
 * mutable lists and maps, most of which are empty.
 */
public final class CompactObjects {

    /** Longer strings, such as records, are rarely equal. */
    private static final int MAX_SHARED_LENGTH = 512;

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Stream.<Class<?>>iterate(type, CompactObjects::isModel, Class::getSuperclass)
                    .flatMap(c -> Stream.of(c.getDeclaredFields()))
                    .filter(f -> !Modifier.isStatic(f.getModifiers())
                            && (isCollection(f) || f.getType() == Object.class || isModel(f.getType())))
                    .filter(Field::trySetAccessible).toList();
        }
    };

    private CompactObjects() {}

    /** Returns the module that makes a mapper keep equal strings once. */
    public static Module module() {
        return new SimpleModule("compact").addDeserializer(String.class, new SharedStrings());
    }

    /** Replaces the object's lists and maps, at every depth, with immutable ones of the same content. The maps lose their order. */
    public static <R extends HasMetadata> R freeze(R object) {
        freezeFields(object);
        return object;
    }

    private static void freezeFields(Object owner) {
        try {
            for (var field : FIELDS.get(owner.getClass())) {
                var value = field.get(owner);
                if (value != null) {
                    var frozen = frozen(value);
                    if (isCollection(field) && !Modifier.isFinal(field.getModifiers())) {
                        field.set(owner, frozen);
                    }
                }
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object frozen(Object value) {
        return switch (value) {
            case List<?> list -> list.isEmpty() ? List.of() : freezeElements(list) ? List.copyOf(list) : list;
            case Map<?, ?> map -> map.isEmpty() ? Map.of() : freezeElements(map.values()) ? Map.copyOf(map) : map;
            default -> {
                freezeFields(value);
                yield value;
            }
        };
    }

    /** Returns false if an element is null, which an immutable collection cannot hold. */
    private static boolean freezeElements(Collection<?> elements) {
        elements.stream().filter(Objects::nonNull).forEach(CompactObjects::freezeFields);
        return elements.stream().allMatch(Objects::nonNull);
    }

    private static boolean isCollection(Field field) {
        return field.getType() == List.class || field.getType() == Map.class;
    }

    private static boolean isModel(Class<?> type) {
        return !type.isEnum()
                && (type.getName().startsWith("io.fabric8.") || type.getName().startsWith("io.quorate.api."));
    }

    private static final class SharedStrings extends StringDeserializer {

        private static final long serialVersionUID = 1L;

        @Override
        public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            var text = super.deserialize(parser, context);
            return text == null || text.length() > MAX_SHARED_LENGTH ? text : text.intern();
        }
    }
}
