package io.quorate.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ChartReadmeTest {

    private static final Path CHART = Path.of("../charts/quorate");
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final Pattern ROW = Pattern.compile("\\| `([^`]+)` \\| `([^`]+)` \\|.*");

    @Test
    void the_table_lists_every_value_with_its_default() throws IOException {
        var table = new LinkedHashMap<String, JsonNode>();
        for (var line : Files.readAllLines(CHART.resolve("README.md"))) {
            var row = ROW.matcher(line);
            if (row.matches()) {
                table.put(row.group(1), YAML.readTree(row.group(2)));
            }
        }

        assertThat(table).as("the table in charts/quorate/README.md").containsExactlyEntriesOf(
                values("", YAML.readTree(CHART.resolve("values.yaml").toFile())));
    }

    /** Returns the leaf values by their dotted paths, as {@code --set} takes them. */
    private static Map<String, JsonNode> values(String path, JsonNode value) {
        if (!value.isObject() || value.isEmpty()) {
            return Map.of(path, value);
        }
        var all = new LinkedHashMap<String, JsonNode>();
        value.properties().forEach(p -> all.putAll(
                values(path.isEmpty() ? p.getKey() : path + "." + p.getKey(), p.getValue())));
        return all;
    }
}
