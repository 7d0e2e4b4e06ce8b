package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaPropsOrArray;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.sampling.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the documentation points to is there. */
class DocsTest {

    private static final Path ROOT = Path.of("..");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```$");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern SOURCE = Pattern.compile("`([\\w/]+\\.java)`");
    private static final Pattern METHOD = Pattern.compile("`([\\w/]+\\.java)` `(\\w+)`");
    private static final Pattern WORD = Pattern.compile("(\\w+)");
    private static final Path RULES = ROOT.resolve("charts/quorate/monitoring/rules.yaml");
    private static final Path METRICS = Path.of("src/test/resources/io/quorate/metrics.txt");
    private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");
    private static final Pattern RUNBOOK = Pattern.compile("runbook_url: (\\S+)");
    private static final Pattern METRIC = Pattern.compile("# TYPE (\\w+)");

    @Test
    void each_link_leads_to_a_file_and_each_anchor_to_a_heading() throws IOException {
        var broken = new ArrayList<String>();
        for (var page : pages()) {
            for (var link : found(LINK, Files.readString(page))) {
                if (!link.contains(":") && !leads(page, link)) {
                    broken.add(ROOT.relativize(page) + ": " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/architecture.md", "docs/agent-design.md"})
    void each_source_file_that_a_design_page_names_exists(String page) throws IOException {
        assertThat(found(SOURCE, Files.readString(ROOT.resolve(page)))).isNotEmpty()
                .allSatisfy(file -> assertThat(Checkout.source(file)).exists());
    }

    @Test
    void each_method_that_the_architecture_names_exists() throws IOException {
        assertThat(METHOD.matcher(Files.readString(ROOT.resolve("docs/architecture.md"))).results()).isNotEmpty()
                .allSatisfy(name -> assertThat(Checkout.source(name.group(1))).content()
                        .containsPattern("\\n    \\w.* " + name.group(2) + "\\("));
    }

    @Test
    void the_reference_names_each_field_of_a_group_and_each_of_its_values() throws IOException {
        var definition = Serialization.unmarshal(Files.readString(ROOT.resolve("crds/resourcegroups.quorate.io.yaml")),
                CustomResourceDefinition.class);
        var spec = definition.getSpec().getVersions().getFirst().getSchema().getOpenAPIV3Schema().getProperties()
                .get("spec");

        assertThat(found(WORD, Files.readString(ROOT.resolve("docs/groups.md")))).containsAll(words(spec).toList());
    }

    @Test
    void each_alert_leads_to_an_entry_of_the_runbook() throws IOException {
        var rules = Files.readString(RULES);

        assertThat(found(RUNBOOK, rules)).isNotEmpty().hasSameSizeAs(found(ALERT, rules))
                .allSatisfy(entry -> assertThat(leads(ROOT.resolve("README.md"), entry)).isTrue());
    }

    @Test
    void the_page_on_monitoring_names_each_alert_and_each_metric() throws IOException {
        assertThat(found(WORD, Files.readString(ROOT.resolve("docs/monitoring.md"))))
                .containsAll(found(ALERT, Files.readString(RULES)))
                .containsAll(found(METRIC, Files.readString(METRICS)));
    }

    private static Stream<String> words(JSONSchemaProps schema) {
        var fields = schema.getProperties() == null ? Map.<String, JSONSchemaProps>of() : schema.getProperties();
        var values = schema.getEnum() == null ? List.<JsonNode>of() : schema.getEnum();
        var items = Stream.ofNullable(schema.getItems()).map(JSONSchemaPropsOrArray::getSchema);
        return Stream.of(fields.keySet().stream(), values.stream().map(JsonNode::asText),
                Stream.concat(fields.values().stream(), items).flatMap(DocsTest::words)).flatMap(s -> s);
    }

    private static List<Path> pages() throws IOException {
        try (var docs = Files.list(ROOT.resolve("docs"))) {
            return Stream.concat(docs.filter(p -> p.toString().endsWith(".md")),
                    Stream.of("README.md", "CONTRIBUTING.md", "KNOWN_ISSUES.md", "SECURITY.md",
                            "charts/quorate/README.md",
                            "examples/README.md",
                            "core/src/test/resources/corpus/README.md").map(ROOT::resolve))
                    .toList();
        }
    }

    private static boolean leads(Path page, String link) throws IOException {
        var parts = link.split("#", 2);
        var target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(target) && (parts.length == 1 || anchors(Files.readString(target)).contains(parts[1]));
    }

    /** As GitHub makes them of headings. */
    private static List<String> anchors(String page) {
        return found(HEADING, CODE.matcher(page).replaceAll("")).stream()
                .map(h -> h.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-')).toList();
    }

    private static List<String> found(Pattern what, String text) {
        return what.matcher(text).results().map((MatchResult m) -> m.group(1)).toList();
    }
}
