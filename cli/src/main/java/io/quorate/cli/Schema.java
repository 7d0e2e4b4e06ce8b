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
 * The served versions, fields and enum values of a CRD. No release of Quorate removes any of them, so the newer of two schemas is a
 * superset of the older one.
 *
 * @param entries for example {@code v1alpha1}, {@code v1alpha1 spec.run} and {@code v1alpha1 spec.run: Paused}
 */
record Schema(SortedSet<String> entries) {

    static Schema of(CustomResourceDefinition crd) {
        return new Schema(crd.getSpec().getVersions().stream().filter(v -> v.getServed())
                .flatMap(v -> Stream.concat(Stream.of(v.getName()),
                        entries(v.getName() + " ", v.getSchema().getOpenAPIV3Schema())))
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Returns the entries of this schema that the other schema lacks. */
    List<String> missingFrom(Schema other) {
        return entries.stream().filter(e -> !other.entries.contains(e)).toList();
    }

    private static Stream<String> entries(String path, JSONSchemaProps schema) {
        var values = Optional.ofNullable(schema.getEnum()).orElse(List.<JsonNode>of()).stream()
                .map(v -> path + ": " + v.asText());
        var fields = Optional.ofNullable(schema.getProperties()).orElse(Map.of()).entrySet().stream().flatMap(f -> {
            var field = path + (path.endsWith(" ") ? "" : ".") + f.getKey();
            return Stream.concat(Stream.of(field), entries(field, f.getValue()));
        });
        var items = Stream.ofNullable(schema.getItems()).flatMap(i -> entries(path + "[]", i.getSchema()));
        return Stream.of(values, fields, items).flatMap(s -> s);
    }
}
