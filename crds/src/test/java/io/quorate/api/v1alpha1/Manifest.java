package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.crdv2.generator.CRDPostProcessor;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaPropsBuilder;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The CRD manifests made from the Java types, with the rules that annotations have no words for. */
final class Manifest {

    // Nothing has a format: with one, the API server lets a list pass for a text, which nobody can read who lists the objects.
    /** A day that there is not is found by the rule; a zone that is nowhere would be found by nobody but Java. */
    private static final String TIME = "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-](0[0-9]|1[0-4]):[0-5][0-9])$";

    /** Numbers of status that Java keeps in 64 bits; the highest epoch is that of the records. */
    private static final Set<String> LONG = Set.of("epoch", "observedGeneration");

    private static final Pattern LIMIT = Pattern.compile("(?m)^( +(?:min|max)imum: )(\\S+)$");
    private static final Pattern NO_TEXT = Pattern
            .compile("(?m)^( +(?:status:|lastTransitionTime:|default:|-) )(True|False|[0-9]{4}-\\S+)$");

    /** In the order in which people read them. */
    private static final List<String> COLUMNS = List.of("Group", "To", "Away From", "Until", "Moved", "State", "Order",
            "Type", "Nodes", "Active", "Ready", "Quorum", "Epoch", "Node", "Succeeded", "Reason", "Age", "Home", "Run",
            "Margin", "Next", "Attempts", "Timeout", "Message");

    private Manifest() {}

    /** By name of the file. */
    static Map<String, String> yaml(Path dir) throws IOException {
        new CRDGenerator().forCRDVersions("v1").withMinQuotes(true).withPostProcessor(new CRDPostProcessor() {
            @Override
            public HasMetadata process(HasMetadata crd, String version) {
                refine((CustomResourceDefinition) crd);
                return crd;
            }
        }).inOutputDir(dir.toFile())
                .customResourceClasses(ResourceGroup.class, Relocation.class, NodeFence.class, FencingMethod.class)
                .generate();
        var made = new TreeMap<String, String>();
        for (var name : List.of("resourcegroups", "relocations", "nodefences", "fencingmethods")) {
            made.put(name + ".quorate.io.yaml", plain(Files.readString(dir.resolve(name + ".quorate.io-v1.yml"))));
        }
        return made;
    }

    /** To readers of YAML 1.1, such as Python's, 1.0E9 is a text, and a text like True or a time is none. */
    private static String plain(String yaml) {
        var numbers = LIMIT.matcher(yaml).replaceAll(
                limit -> limit.group(1) + new BigDecimal(limit.group(2)).stripTrailingZeros().toPlainString());
        return NO_TEXT.matcher(numbers).replaceAll("$1\"$2\"");
    }

    private static void refine(CustomResourceDefinition crd) {
        var version = crd.getSpec().getVersions().get(0);
        version.getAdditionalPrinterColumns()
                .sort(Comparator.comparing(column -> COLUMNS.indexOf(column.getName())));
        // The API server leaves a zero out, and GitOps tools would see a difference for ever.
        version.getAdditionalPrinterColumns().stream().filter(column -> Integer.valueOf(0).equals(column.getPriority()))
                .forEach(column -> column.setPriority(null));
        var root = version.getSchema().getOpenAPIV3Schema();
        root.setRequired(List.of("spec"));
        var spec = root.getProperties().get("spec");
        // The API server knows these by itself; editors and validators that go by the schema do not.
        var all = new LinkedHashMap<>(
                Map.of("apiVersion", text("The API version of this object: quorate.io/v1alpha1.")));
        all.put("kind", text("The kind of this object: " + crd.getSpec().getNames().getKind() + "."));
        all.put("metadata", new JSONSchemaPropsBuilder().withType("object").build());
        all.putAll(root.getProperties());
        root.setProperties(all);
        if (root.getProperties().containsKey("status")) {
            counts(root.getProperties().get("status"));
        }
        switch (crd.getSpec().getNames().getKind()) {
            case "ResourceGroup" :
                GroupManifest.refine(root, spec);
                break;
            case "Relocation" :
                relocation(root, spec);
                break;
            case "NodeFence" :
                fence(root, spec);
                break;
            default :
                method(root, spec);
        }
    }

    private static JSONSchemaProps text(String description) {
        return new JSONSchemaPropsBuilder().withType("string").withDescription(description).build();
    }

    /** One number that Java has no room for would end the watch of all objects of its kind. */
    private static void counts(JSONSchemaProps schema) {
        if (schema.getItems() != null) {
            counts(schema.getItems().getSchema());
        }
        Optional.ofNullable(schema.getProperties()).orElse(Map.of()).forEach((name, field) -> {
            if (field.getType().equals("integer")) {
                field.setMinimum(0.0);
                field.setMaximum(LONG.contains(name) ? 999_999_999_999_999.0 : Integer.MAX_VALUE);
            }
            counts(field);
        });
    }

    private static void relocation(JSONSchemaProps root, JSONSchemaProps spec) {
        root.setDescription("A Relocation moves a ResourceGroup to a node, or away from a node, until a given time.");
        spec.setDescription("The requested move. It is immutable. To end it early, delete the Relocation.");
        spec.setXKubernetesValidations(List.of(
                Field.rule("self == oldSelf", "spec: is immutable; create a new Relocation"),
                Field.rule("has(self.to) != has(self.awayFrom)", "spec: must set exactly one of to and awayFrom")));
        var fields = spec.getProperties();
        Field.groupName(fields.get("group"));
        Field.nodeName(fields.get("to"));
        Field.nodeName(fields.get("awayFrom"));
        fields.get("until").setMaxLength(40L);
        fields.get("until").setXKubernetesValidations(List.of(Field.rule(
                Field.matches(TIME) + " && timestamp(self) > timestamp('2000-01-01T00:00:00Z')",
                "spec.until: must be an RFC 3339 time, such as 2026-11-23T06:00:00Z")));
        Field.number(fields.get("ttlSecondsAfterFinished"), 86_400, 0, 31_536_000);
        var status = root.getProperties().get("status");
        status.setDescription("The observed state. Only the operator writes it.");
        Field.conditions(status);
        Field.unseen(status, "Complete");
    }

    private static void fence(JSONSchemaProps root, JSONSchemaProps spec) {
        root.setDescription(
                "A NodeFence requests proof that one boot of a node has ended. Its status is the evidence that the listed pods have stopped.");
        spec.setDescription("The node, boot and pods to fence. It is immutable.");
        spec.setXKubernetesValidations(
                List.of(Field.rule("self == oldSelf",
                        "spec: is immutable; create a new NodeFence")));
        Field.nodeName(spec.getProperties().get("node"));
        Field.length(spec.getProperties().get("bootID"), 1, 128);
        Field.length(spec.getProperties().get("reason"), 1, 64);
        spec.getProperties().get("priority").setMinimum(-1000.0);
        spec.getProperties().get("priority").setMaximum(1000.0);
        spec.getProperties().get("machine").getProperties().values().forEach(p -> Field.length(p, 0, 256));
        var covers = spec.getProperties().get("covers");
        covers.setXKubernetesListType("atomic");
        covers.setMinItems(1L);
        covers.setMaxItems(256L);
        Field.length(covers.getItems().getSchema(), 1, 64);
        var attestation = spec.getProperties().get("attestation");
        Field.length(attestation.getProperties().get("by"), 1, 256);
        Field.length(attestation.getProperties().get("statement"), 3, 1024);
        var status = root.getProperties().get("status");
        status.setDescription("The observed state. Only the operator writes it.");
        var attempts = status.getProperties().get("attempts");
        attempts.setMaxItems(64L);
        attempts.getItems().getSchema().getProperties().get("serves").setMaxItems((long) FenceAttempt.MOST_SERVED);
        Field.conditions(status);
        Field.unseen(status, "Succeeded");
    }

    private static void method(JSONSchemaProps root, JSONSchemaProps spec) {
        root.setDescription("A FencingMethod describes how Quorate can power off or reboot a set of nodes.");
        spec.setDescription(
                "The nodes that the method applies to, how it fences them, and its order, attempts and timeout.");
        var status = root.getProperties().get("status");
        status.setDescription("The observed state. Only the operator writes it.");
        Field.conditions(status);
        Field.unseen(status, "Ready");
        var fields = spec.getProperties();
        Field.nodeSelector(fields.get("nodeSelector").getProperties(), "spec.nodeSelector");
        Field.number(fields.get("order"), 100, 0, 1000);
        Field.number(fields.get("attempts"), 1, 1, 10);
        fields.get("outOfService").setDefault(JsonNodeFactory.instance.textNode(OutOfServicePolicy.Never.name()));
        Field.duration(fields.get("timeout"), "5s", "1h", "spec.timeout");
        Field.objectName(fields.get("job").getProperties().get("podTemplate"), 253,
                "the name of a PodTemplate in the operator's namespace, such as fence-ipmi");
        var template = fields.get("remediationTemplate").getProperties();
        Field.apiVersion(template.get("apiVersion"));
        Field.form(template.get("kind"), 63, "^[A-Z][A-Za-z0-9]*Template$",
                "must be a kind that ends in Template, such as SelfNodeRemediationTemplate");
        Field.objectName(template.get("name"), 253, "the name of the template");
        Field.label(template.get("namespace"), "the template's namespace");
        spec.setXKubernetesValidations(List.of(
                Field.rule("(self.type == 'Job') == has(self.job)",
                        "spec.job: is required with type Job, and not allowed with any other type"),
                Field.rule("(self.type == 'RemediationTemplate') == has(self.remediationTemplate)",
                        "spec.remediationTemplate: is required with type RemediationTemplate, and not allowed with any other type")));
    }
}
