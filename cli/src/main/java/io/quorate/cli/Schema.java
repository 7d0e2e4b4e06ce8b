package io.quorate.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What objects of a kind can say: each field, and each value of those that have a choice. No version of Quorate takes any of
 * it away, so of two schemas the newer one is that which knows more.
 *
 * @param words such as {@code v1alpha1}, {@code v1alpha1 spec.run} and {@code v1alpha1 spec.run: Paused}
 */
record Schema(SortedSet<String> words) {

    static Schema of(CustomResourceDefinition crd) {
        return new Schema(crd.getSpec().getVersions().stream().filter(v -> v.getServed())
                .flatMap(v -> Stream.concat(Stream.of(v.getName()),
                        words(v.getName() + " ", v.getSchema().getOpenAPIV3Schema())))
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** What the other one does not know. */
    List<String> beyond(Schema other) {
        return words.stream().filter(w -> !other.words.contains(w)).toList();
    }

    private static Stream<String> words(String path, JSONSchemaProps schema) {
        var values = Optional.ofNullable(schema.getEnum()).orElse(List.<JsonNode>of()).stream()
                .map(v -> path + ": " + v.asText());
        var fields = Optional.ofNullable(schema.getProperties()).orElse(Map.of()).entrySet().stream().flatMap(f -> {
            var field = path + (path.endsWith(" ") ? "" : ".") + f.getKey();
            return Stream.concat(Stream.of(field), words(field, f.getValue()));
        });
        var items = Stream.ofNullable(schema.getItems()).flatMap(i -> words(path + "[]", i.getSchema()));
        return Stream.of(values, fields, items).flatMap(s -> s);
    }
}
