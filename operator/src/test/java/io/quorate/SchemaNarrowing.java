package io.quorate;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds where a JSON schema accepts less than an earlier version of it, or has a different default. */
final class SchemaNarrowing {

    private static final List<String> UPPER_BOUNDS = List.of("maximum", "maxLength", "maxItems", "maxProperties");
    private static final List<String> LOWER_BOUNDS = List.of("minimum", "minLength", "minItems", "minProperties");

    private SchemaNarrowing() {}

    static List<String> find(JsonNode released, JsonNode current) {
        return find("", released, current).toList();
    }

    private static Stream<String> find(String path, JsonNode released, JsonNode current) {
        if (current.isMissingNode()) {
            return Stream.of(path + " was removed");
        }
        var fields = released.path("properties").propertyStream().flatMap(f -> find(path + "." + f.getKey(),
                f.getValue(), current.path("properties").path(f.getKey())));
        var items = released.has("items")
                ? find(path + "[]", released.get("items"), current.path("items"))
                : Stream.<String>empty();
        return Stream.of(narrowedKeywords(released, current).map(keyword -> path + ": " + keyword), fields, items)
                .flatMap(s -> s);
    }

    private static Stream<String> narrowedKeywords(JsonNode released, JsonNode current) {
        return Stream.of(
                current.has("type") && !strings(current.get("type")).containsAll(strings(released.path("type")))
                        ? Stream.of("type")
                        : Stream.<String>empty(),
                current.has("enum")
                        && !(released.has("enum")
                                && strings(current.get("enum")).containsAll(strings(released.get("enum"))))
                                        ? Stream.of("enum")
                                        : Stream.<String>empty(),
                strings(current.path("required")).stream().filter(f -> !strings(released.path("required")).contains(f))
                        .map(f -> "required " + f),
                Stream.of("default", "pattern").filter(k -> current.has(k) || k.equals("default"))
                        .filter(k -> !current.path(k).equals(released.path(k))),
                UPPER_BOUNDS.stream().filter(current::has)
                        .filter(k -> !released.has(k) || current.get(k).asDouble() < released.get(k).asDouble()),
                LOWER_BOUNDS.stream().filter(current::has)
                        .filter(k -> !released.has(k) || current.get(k).asDouble() > released.get(k).asDouble()))
                .flatMap(s -> s);
    }

    private static Set<String> strings(JsonNode valueOrArray) {
        return valueOrArray.isArray()
                ? valueOrArray.valueStream().map(JsonNode::asText).collect(Collectors.toSet())
                : valueOrArray.isMissingNode() ? Set.of() : Set.of(valueOrArray.asText());
    }
}
