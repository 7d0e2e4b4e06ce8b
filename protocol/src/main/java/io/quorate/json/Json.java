package io.quorate.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamReadException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** JSON of the records: strict, so that what is not understood is not silently dropped at the next write. */
public final class Json {

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT).disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(LogicalType.Textual,
                    c -> c.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .build();

    private static final ObjectMapper WITHOUT_NULL_ELEMENTS = MAPPER.copy()
            .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));

    private Json() {}

    public static String write(Object value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    public static <T> T read(String text, TypeReference<T> type) throws JsonProcessingException {
        return MAPPER.readValue(text, type);
    }

    /**
     * Reads a message or a file that consists of one object.
     *
     * @throws IllegalArgumentException if the text is anything else, such as {@code null}, or if a list or map contains {@code null}
     */
    public static <T> T readObject(String text, Class<T> type) {
        try {
            return Field.present("the JSON object", WITHOUT_NULL_ELEMENTS.readValue(text, type));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(words(e), e);
        }
    }

    /** What is wrong, for people: where, and no Java. */
    public static String words(JsonProcessingException e) {
        var at = e instanceof JsonMappingException mapping
                ? mapping.getPath().stream()
                        .map(r -> r.getFieldName() == null ? "[" + r.getIndex() + "]" : r.getFieldName())
                        .collect(Collectors.joining("."))
                : "";
        return (at.isEmpty() ? "" : at + ": ") + switch (e) {
            case UnrecognizedPropertyException _ -> "unknown field";
            case JsonMappingException m when m.getCause() instanceof StreamReadException -> "invalid JSON";
            case JsonMappingException _ -> "missing or of the wrong type";
            default -> "invalid JSON";
        };
    }

    /** {@code HELD} is written {@code Held}. */
    public static String title(Enum<?> constant) {
        return constant.name().charAt(0) + constant.name().substring(1).toLowerCase(Locale.ROOT);
    }

    /** The constant whose name, or title, is this word. */
    public static <E extends Enum<E>> E constant(Class<E> type, String field, String word,
            Function<E, String> written) {
        Field.present(field, word);
        return Arrays.stream(type.getEnumConstants()).filter(c -> written.apply(c).equals(word)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(field + " '" + word + "' is not one of "
                        + Arrays.stream(type.getEnumConstants()).map(written).collect(Collectors.joining(", "))));
    }
}
