package io.quorate;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where a JSON schema takes less than an earlier one did, or takes what is left out for something else. */
final class SchemaNarrowing {

    private static final List<String> AT_MOST = List.of("maximum", "maxLength", "maxItems", "maxProperties");
    private static final List<String> AT_LEAST = List.of("minimum", "minLength", "minItems", "minProperties");

    private SchemaNarrowing() {}

    static List<String> places(JsonNode before, JsonNode now) {
        return places("", before, now).toList();
    }

    private static Stream<String> places(String path, JsonNode before, JsonNode now) {
        if (now.isMissingNode()) {
            return Stream.of(path + " is gone");
        }
        var fields = before.path("properties").propertyStream().flatMap(f -> places(path + "." + f.getKey(),
                f.getValue(), now.path("properties").path(f.getKey())));
        var items = before.has("items")
                ? places(path + "[]", before.get("items"), now.path("items"))
                : Stream.<String>empty();
        return Stream.of(here(before, now).map(what -> path + ": " + what), fields, items).flatMap(s -> s);
    }

    private static Stream<String> here(JsonNode before, JsonNode now) {
        return Stream.of(
                now.has("type") && !words(now.get("type")).containsAll(words(before.path("type")))
                        ? Stream.of("type")
                        : Stream.<String>empty(),
                now.has("enum")
                        && !(before.has("enum") && words(now.get("enum")).containsAll(words(before.get("enum"))))
                                ? Stream.of("enum")
                                : Stream.<String>empty(),
                words(now.path("required")).stream().filter(f -> !words(before.path("required")).contains(f))
                        .map(f -> "required " + f),
                Stream.of("default", "pattern").filter(k -> now.has(k) || k.equals("default"))
                        .filter(k -> !now.path(k).equals(before.path(k))),
                AT_MOST.stream().filter(now::has)
                        .filter(k -> !before.has(k) || now.get(k).asDouble() < before.get(k).asDouble()),
                AT_LEAST.stream().filter(now::has)
                        .filter(k -> !before.has(k) || now.get(k).asDouble() > before.get(k).asDouble()))
                .flatMap(s -> s);
    }

    private static Set<String> words(JsonNode oneOrMore) {
        return oneOrMore.isArray()
                ? oneOrMore.valueStream().map(JsonNode::asText).collect(Collectors.toSet())
                : oneOrMore.isMissingNode() ? Set.of() : Set.of(oneOrMore.asText());
    }
}
